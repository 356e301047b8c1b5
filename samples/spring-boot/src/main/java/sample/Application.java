package sample;

import io.etcd.jetcd.Client;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Connects to the cluster that the property {@code etcd.endpoints} names. */
@SpringBootApplication(proxyBeanMethods = false)
public class Application {

    /** Runs the application. */
    public static void main(String[] args) {
        SpringApplication.run(Application.class, args);
    }

    @Bean
    Client etcd(@Value("${etcd.endpoints}") String[] endpoints) {
        return Client.builder().endpoints(endpoints).build();
    }
}
