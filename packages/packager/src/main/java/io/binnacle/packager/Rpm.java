package io.binnacle.packager;

import io.binnacle.base.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An RPM package, which {@code rpmbuild} writes. Its scripts are in {@code packages/rpm}. */
record Rpm(Workspace workspace, Debian debian, Contents contents) {
    /** The files stay as they are, and nothing of the build host enters the package. */
    private static final List<String> MACROS = List.of(
            "__os_install_post %{nil}",
            "debug_package %{nil}",
            "_build_id_links none",
            "_buildhost localhost",
            "_binary_payload w6.gzdio",
            "_rpmfilename made.rpm",
            "use_source_date_epoch_as_buildtime 1",
            "clamp_mtime_to_source_date_epoch 1");

    Path write() throws IOException {
        SystemPackage common = new SystemPackage(workspace, contents);
        Tree files = common.files();
        Path top = Files.createDirectory(workspace.newPath());
        Tarball.write(files, contents.stamp().time(), Files.newOutputStream(top.resolve("files.tar")));
        Path spec = Files.writeString(top.resolve("spec"), preamble() + scripts(common) + list(files, common));
        List<String> line = new ArrayList<>(List.of(
                "env",
                "SOURCE_DATE_EPOCH=" + contents.stamp().time().getEpochSecond(),
                "rpmbuild",
                "-bb",
                "--nodeps",
                "--target=" + debian.processor() + "-linux",
                "--define=_topdir " + top,
                spec.toString()));
        for (String macro : MACROS) line.add("--define=" + macro);
        workspace.ask(line);
        return top.resolve("RPMS/made.rpm");
    }

    private String preamble() throws IOException {
        Product product = contents.product();
        List<String> lines = new ArrayList<>(List.of(
                "Name: " + product.name(),
                "Version: " + contents.stamp().packageVersion(),
                "Release: 1",
                "Summary: " + product.main().summary,
                "License: Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0",
                "Packager: " + Publisher.fromEnvironment().maintainer().replace("%", "%%"),
                "AutoReqProv: no",
                "Requires: " + new SystemFiles(workspace, debian, contents.jre()).requires()));
        if (!product.units().isEmpty()) lines.add("Requires: systemd, findutils");
        if (product.isServer()) lines.addAll(List.of("Conflicts: etcd", "Provides: etcd = " + Release.ETCD));
        return String.join("\n", lines) + "\n%description\n" + SystemPackage.DESCRIPTION
                + "\n%install\nmkdir -p '%{buildroot}' && tar -xpf '%{_topdir}/files.tar' -C '%{buildroot}'\n";
    }

    private String scripts(SystemPackage common) throws IOException {
        Product product = contents.product();
        StringBuilder text = new StringBuilder();
        for (String name : List.of("pre", "posttrans", "preun")) {
            if (product.units().isEmpty() || (name.equals("pre") && !product.isServer())) continue;
            text.append(
                    "%" + name + "\n" + common.script("packages/rpm/" + name).replace("%", "%%"));
        }
        return text.toString();
    }

    /** The package owns only those directories that bear its name, and the server's those of {@code rpm/files}. */
    private String list(Tree files, SystemPackage common) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String directive : List.of("files", "defattr(-,root,root,-)")) text.append("%" + directive + "\n");
        for (Map.Entry<String, Tree.Node> named : files.nodes().entrySet()) {
            String path = named.getKey();
            if (named.getValue() instanceof Tree.Directory) {
                if (!path.contains("/" + contents.product().name())) continue;
                text.append("%dir ");
            }
            if (path.equals(common.settings())) text.append("%config(noreplace) ");
            text.append("\"/" + path + "\"\n");
        }
        if (contents.product().isServer()) text.append(common.source("packages/rpm/files"));
        return text.toString();
    }
}
