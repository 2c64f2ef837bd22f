package org.asyndgan.runtime.setting;

import io.micronaut.context.event.BeanCreatedEvent;
import io.micronaut.context.event.BeanCreatedEventListener;
import jakarta.inject.Singleton;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.Validator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Validates each settings record when it is bound, and keeps it for the log. Violations name the setting. */
@Singleton
public final class EffectiveSettings implements BeanCreatedEventListener<Record> {

    private final Validator validator;
    private final List<Record> bound = new CopyOnWriteArrayList<>();

    EffectiveSettings(Validator validator) {
        this.validator = validator;
    }

    @Override
    public Record onCreated(BeanCreatedEvent<Record> event) {
        Record bean = event.getBean();
        if (KnownSettings.COMPONENTS.stream().anyMatch(setting -> setting.getDeclaringRecord() == bean.getClass())) {
            List<String> violations = validator.validate(bean).stream()
                    .map(EffectiveSettings::describe)
                    .sorted()
                    .toList();
            if (!violations.isEmpty()) {
                throw SettingsException.refused(String.join(". ", violations));
            }
            bound.add(bean);
        }
        return bean;
    }

    /** Returns all settings bound so far as {@code name=value}, with secrets redacted. */
    public String line() {
        return SettingsLine.of(bound.toArray(Record[]::new));
    }

    private static String describe(ConstraintViolation<?> violation) {
        String name = Settings.nameOf(
                violation.getRootBeanClass(), violation.getPropertyPath().toString());
        return "Setting " + name + " is " + violation.getInvalidValue() + ", but " + violation.getMessage();
    }
}
