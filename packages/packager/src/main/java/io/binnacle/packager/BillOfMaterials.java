package io.binnacle.packager;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Lists a package's components, as CycloneDX for programs and as text for people, and gathers their licences. */
final class BillOfMaterials {
    private BillOfMaterials() {}

    static Tree of(Product product, Stamp stamp, List<Component> components) {
        ObjectNode bill = JsonNodeFactory.instance
                .objectNode()
                .put("bomFormat", "CycloneDX")
                .put("specVersion", "1.6")
                .put("version", 1);
        ObjectNode own = bill.putObject("metadata")
                .put("timestamp", stamp.time().toString())
                .putObject("component");
        describe(own, "application", product.name(), stamp.version() + "+" + stamp.commit(), "Apache-2.0");
        ArrayNode listed = bill.putArray("components");
        Tree tree = new Tree();
        StringBuilder text = new StringBuilder("The licence texts are in licenses/ and jre/legal/.\n");
        for (Component one : components) {
            ObjectNode node = listed.addObject();
            describe(node, "library", one.name(), one.version(), one.license());
            node.put("purl", one.purl()).put("copyright", one.attribution());
            text.append("\n%s %s\n  %s\n  %s\n".formatted(one.name(), one.version(), one.license(), one.attribution()));
            tree.add("licenses", one.texts());
        }
        return tree.text("bom.cdx.json", bill.toPrettyString() + "\n").text("THIRD-PARTY", text.toString());
    }

    private static void describe(ObjectNode node, String type, String name, String version, String license) {
        node.put("type", type).put("name", name).put("version", version);
        node.putArray("licenses").addObject().put("expression", license);
    }
}
