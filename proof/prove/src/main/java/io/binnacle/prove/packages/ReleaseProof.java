package io.binnacle.prove.packages;

import io.binnacle.base.Release;
import io.binnacle.prove.process.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes a release as its owner would, with a throwaway key, and takes its artifacts as their users would. */
record ReleaseProof(Path directory, Built release, Path keys) {
    private static final String VERSION = "1.0.0";

    private static final String GROUP = "io.github.some-owner";

    /** Keeps the clone and the key beside the release. */
    void build() {
        Claim.equal("the list of uncommitted changes", Shell.run("git status --porcelain -- ':!*.md'"), "");
        Shell.run(
                "rm -rf \"$1\".clone && git clone --quiet --no-tags \"file://$PWD\" \"$1.clone\"", release.directory());
        asOwner("""
            gpg --batch --pinentry-mode loopback --passphrase throwaway \
              --quick-generate-key 'A throwaway key <throwaway@example.org>' ed25519
            packages/inputs --pin
            if ! git diff --quiet; then
              echo "the committed inputs.lock is stale: pin it before a tag"
              git -c user.name=proof -c user.email= commit --quiet --all --message "Pin today's inputs"
            fi
            git rev-parse HEAD >"$2.commit"
            rm -rf "$2"
            """);
        asOwner("packages/release \"$3\" \"$2\" | grep ' MB$'; echo \"the release took $SECONDS s\"");
    }

    /** With another time zone, locale and umask. Only the layer of the caches differs, and what holds its hash. */
    void buildAgain() {
        asOwner("""
            (umask 077 && TZ=Asia/Tokyo LC_ALL=POSIX packages/release "$3" "$1/again" >&2)
            diff --recursive -x 'SHA256SUMS*' -x "binnacle-$3*.oci.json" -x "binnacle-$3-*amd64*.oci.tar" "$2" "$1/again"
            layers() { tar -xOf "$1" manifest.json | jq -e '.[0].Layers | del(.[1])'; }
            for image in binnacle-"$3"-linux-amd64{,-shell}.oci.tar; do
              first=$(layers "$2/$image")
              [ "$first" = "$(layers "$1/again/$image")" ]
            done
            echo "a second run gave the same $(ls "$2" | wc -l) files, but for the caches"
            sed -i '$s/$/0/' packages/inputs.lock
            { ! packages/inputs --check 2>&1; } | grep -c 'not what is pinned' >&2
            git checkout --quiet packages/inputs.lock
            """);
    }

    private void asOwner(String script) {
        String setting = """
            cd "$2.clone"
            mkdir -p -m 700 .keys && ln -sfT "$PWD/.keys" "$4" # gpg's socket needs a short path
            export GNUPGHOME=$4 RELEASE_KEY=throwaway RELEASE_PASSPHRASE=throwaway
            export RELEASE_URL=https://localhost/binnacle RELEASE_REGISTRY=localhost/released RELEASE_GROUP=$5
            trap 'gpgconf --kill gpg-agent' EXIT
            """;
        System.out.print(Shell.run(setting + script, directory, release.directory(), VERSION, keys, GROUP));
    }

    /** The sample with jetcd, built by Maven and by Gradle from empty caches. */
    void useFromJava() throws IOException {
        checkBundle();
        Files.writeString(directory.resolve("build.gradle"), """
            plugins { id 'java' }
            repositories { maven { url = uri('staged') }; mavenCentral() }
            dependencies {
                testImplementation platform('%1$s:binnacle-bom:%2$s'), '%1$s:binnacle-junit'
                testImplementation 'io.etcd:jetcd-core:0.8.7', 'org.junit.jupiter:junit-jupiter:5.14.5'
                testRuntimeOnly 'org.junit.platform:junit-platform-launcher'
            }
            test { useJUnitPlatform(); testLogging.events 'passed' }
            """.formatted(GROUP, VERSION));
        String staged = "<repositories><repository><id>staged</id><url>"
                + directory.resolve("staged").toUri() + "</url></repository></repositories>";
        Files.writeString(
                directory.resolve("pom.xml"),
                Files.readString(Repository.root().resolve("samples/jetcd/pom.xml"))
                        .replace(Release.running().version(), VERSION)
                        .replace(">io.binnacle<", ">" + GROUP + "<")
                        .replace("<build>", staged + "<build>"));
        String said = Shell.run("""
            cp -R samples/jetcd/src "$1" && cd "$1" && touch settings.gradle
            mvn -B --no-transfer-progress -Dmaven.repo.local=m2 -Dtest=ClusterTest test
            "$2" --no-daemon --gradle-user-home gradle test --tests ClusterTest
            """, directory, Shell.tool("gradle", "gradle"));
        Claim.contains("the builds' output", said, "Failures: 0, Errors: 0, Skipped: 0", " PASSED");
    }

    /** Maven Central's rules, and that no pom names an artifact of ours that the bundle lacks. */
    private void checkBundle() throws IOException {
        Shell.run("""
            gpg --homedir "$1" --dearmor <"$2/KEY.asc" >"$1/key.gpg"
            cd "$2" && gpgv --keyring "$1/key.gpg" SHA256SUMS.asc SHA256SUMS
            sha256sum $(ls | grep -v ^SHA256SUMS) | sort | diff - <(sort SHA256SUMS)
            "$JAVA_HOME/bin/jar" --extract --file binnacle-*-maven.zip --dir "$1/staged"
            for source in bash coreutils gcc-14 glibc openjdk-25; do
              tar -tf binnacle-*-debian-sources.tar --wildcards "sources/${source}_*.orig.tar.*"
            done
            cd "$1/staged/${4//.//}"
            for pom in */*/*.pom; do
              for field in '^  <name>.' '^  <description>.' '^  <url>https://' '<license>' '<developer>' git:https
              do grep -q "$field" "$pom"; done
              for needed in $(grep -oP '(?<=<artifactId>)binnacle[^<]*' "$pom"); do ls "$needed/$3"; done
              files=("$pom")
              grep -q '<packaging>pom' "$pom" || files+=("${pom%.pom}"{,-sources,-javadoc}.jar)
              for file in "${files[@]}"; do
                gpgv --keyring "$1/key.gpg" "$file.asc" "$file"
                for sum in md5 sha1; do ${sum}sum --check <<<"$(<"$file.$sum")  $file"; done
              done
            done
            for public in embedded junit server; do
              "$JAVA_HOME/bin/jar" --list --file binnacle-$public/*/*-javadoc.jar | grep -x index.html
            done
            ! grep -E 'SNAPSHOT|>io.binnacle<|revision}|release.url|binnacle-(proof|prove|sim|bench|tally)' */*/*.pom
            """, directory, release.directory(), VERSION, GROUP);
    }

    /** Into a registry within a network of its own. */
    void push() {
        Shell.unpack("docker-registry", directory);
        String said = Shell.run(
                "PATH=${3%/*}:$PATH HOME=$1 unshare --net --pid --kill-child bash -euo pipefail -c \"$5\" bash \"$@\"",
                directory,
                release.directory(),
                Shell.tool("helm", "kubernetes-helm"),
                Release.ETCD + "-binnacle." + VERSION,
                """
                ip link set lo up
                openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost \\
                  -keyout "$1/key" -out "$1/cert"
                export SSL_CERT_FILE=$1/cert
                echo "{version: 0.1, storage: {filesystem: {rootdirectory: $1/registry}},
                  http: {addr: 'localhost:443', tls: {certificate: $1/cert, key: $1/key}}}" >"$1/config"
                "$1/usr/bin/docker-registry" serve "$1/config" >"$1/log" 2>&1 &
                curl --fail --silent --retry 8 --retry-connrefused --cacert "$1/cert" https://localhost/v2/
                packages/push "$2" localhost/released
                for image in docker://localhost/released/{etcd,etcdbrctl,binnacle-console}:"$4"{,-shell}; do
                  grep "$(skopeo inspect --raw "$image" | sha256sum | cut -c1-64)" "$2/SHA256SUMS"
                  for processor in amd64 arm64; do
                    [ "$(skopeo --override-arch $processor inspect --format '{{.Architecture}}' "$image")" = $processor ]
                  done
                done
                helm template oci://localhost/released/charts/binnacle | grep image:
                """);
        Claim.contains(
                "the chart's images",
                said.substring(said.indexOf("image:")),
                "localhost/released/etcd:" + Release.ETCD + "-binnacle." + VERSION);
    }
}
