package org.asyndgan.kafka.codec;

import org.asyndgan.protocol.RunSettings;
import org.asyndgan.protocol.RunStatus;
import org.asyndgan.schemas.RunMessage;

record RunCodec() implements Codec<RunStatus, RunMessage> {

    @Override
    public RunMessage encode(RunStatus run) {
        return new RunMessage(run.settings().toJson(), run.finished());
    }

    @Override
    public RunStatus decode(RunMessage message) {
        return new RunStatus(RunSettings.fromCompleteJson(message.getSettings()), message.getFinished());
    }

    @Override
    public String key(RunStatus run) {
        return run.settings().name();
    }

    @Override
    public long payloadBytes() {
        return 16 << 10;
    }
}
