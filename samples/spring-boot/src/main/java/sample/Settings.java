package sample;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KV;
import java.util.Optional;
import org.springframework.stereotype.Service;

/** Settings that all instances of the application share. */
@Service
class Settings {

    private final KV kv;

    Settings(Client etcd) {
        this.kv = etcd.getKVClient();
    }

    void set(String name, String value) {
        kv.put(ByteSequence.from(name, UTF_8), ByteSequence.from(value, UTF_8)).join();
    }

    Optional<String> get(String name) {
        return kv.get(ByteSequence.from(name, UTF_8)).join().getKvs().stream()
                .map(found -> found.getValue().toString(UTF_8))
                .findFirst();
    }
}
