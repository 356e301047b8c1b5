package io.binnacle.toolkit.restore;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.EncryptionConfig;
import io.binnacle.kubernetes.PrefixSurvey;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.nio.file.Path;

/** The flags that say how to read Kubernetes' values. */
public final class DecoderFlags {
    public static final Flag ENCRYPTION_CONFIG = Flag.string(
            "encryption-config", "the API server's --encryption-provider-config, whose keys open encrypted values");

    private DecoderFlags() {}

    /** The command must also have {@code --kubernetes-prefix}. */
    public static Decoder read(FlagValues flags) throws CommandFailure {
        return read(flags, KeySelection.survey(flags));
    }

    public static Decoder read(FlagValues flags, PrefixSurvey survey) throws CommandFailure {
        String file = flags.string(ENCRYPTION_CONFIG.name());
        try {
            return new Decoder(survey, file.isEmpty() ? EncryptionConfig.EMPTY : EncryptionConfig.read(Path.of(file)));
        } catch (IOException e) {
            throw Options.invalid("--encryption-config: " + e.getMessage());
        }
    }
}
