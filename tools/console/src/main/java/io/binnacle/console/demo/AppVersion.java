package io.binnacle.console.demo;

/**
 * One version of a program of the demo.
 *
 * @param leaks whether its pods run out of memory again and again
 */
record AppVersion(String name, String version, boolean leaks) {

    String image() {
        return "registry.example.com/" + name + ":" + version;
    }

    /** The name of its ReplicaSet. */
    String set() {
        return name + "-" + Integer.toHexString(image().hashCode() * 0x9e3779b9 | Integer.MIN_VALUE);
    }

    /** A pod's {@code spec}. */
    String spec() {
        return """
            {'restartPolicy':'Always','terminationGracePeriodSeconds':30,'serviceAccountName':'default',
             'containers':[{'name':'%s','image':'%s','ports':[{'name':'http','containerPort':8080,'protocol':'TCP'}],
              'envFrom':[{'configMapRef':{'name':'settings'}},{'secretRef':{'name':'database'}}],
              'resources':{'requests':{'cpu':'100m','memory':'128Mi'},'limits':{'memory':'256Mi'}},
              'readinessProbe':{'httpGet':{'path':'/ready','port':'http'},'periodSeconds':5}}]}\
            """.formatted(name, image());
    }

    /** The selector and the template of a Deployment or ReplicaSet. */
    String template() {
        return "'selector':{'matchLabels':{'app':'%s'}},'template':{'metadata':{'labels':{'app':'%1$s'}},'spec':%s}"
                .formatted(name, spec());
    }
}
