package org.asyndgan.imaging.volume;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A time in a DICOM header, by the scanner's clock. Anonymisers often remove its date.
 *
 * @param seconds since midnight of its day; may be outside that day
 */
record ClockTime(Optional<LocalDate> date, double seconds) {

    static final int DAY_SECONDS = 86_400;

    /** HHMMSS.FFFFFF, where the seconds are optional. Old files have colons, and a date and time may end with its zone. */
    private static final Pattern TIME =
            Pattern.compile("([01]\\d|2[0-3]):?([0-5]\\d)(?::?([0-6]\\d(?:\\.\\d*)?))?(?:[+-]\\d{4})?");

    private static final int DATE_LENGTH = 8;

    /** Parses a date (DA) and a time (TM); empty if the time is missing or invalid. */
    static Optional<ClockTime> of(Optional<String> date, Optional<String> time) {
        return time.map(TIME::matcher)
                .filter(Matcher::matches)
                .map(parts -> new ClockTime(
                        date.flatMap(ClockTime::date),
                        3600.0 * Integer.parseInt(parts.group(1))
                                + 60 * Integer.parseInt(parts.group(2))
                                + (parts.group(3) == null ? 0 : Double.parseDouble(parts.group(3)))));
    }

    /** Parses a date and time (DT). */
    static Optional<ClockTime> of(Optional<String> dateTime) {
        return dateTime.filter(text -> text.length() > DATE_LENGTH)
                .flatMap(text ->
                        of(Optional.of(text.substring(0, DATE_LENGTH)), Optional.of(text.substring(DATE_LENGTH))));
    }

    private static Optional<LocalDate> date(String text) {
        try {
            return Optional.of(LocalDate.parse(text, DateTimeFormatter.BASIC_ISO_DATE));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    ClockTime plus(double moreSeconds) {
        return new ClockTime(date, seconds + moreSeconds);
    }

    /** The seconds since another time; empty unless both have a date. */
    Optional<Double> sinceByDate(ClockTime other) {
        return date.flatMap(day -> other.date.map(otherDay ->
                (double) (day.toEpochDay() - otherDay.toEpochDay()) * DAY_SECONDS + seconds - other.seconds));
    }

    /** The seconds since another time, from {@code min} to a day more, whatever their dates. */
    double sinceByClock(ClockTime other, double min) {
        double difference = seconds - other.seconds;
        return difference - DAY_SECONDS * Math.floor((difference - min) / DAY_SECONDS);
    }

    /** The seconds since another time. Without dates, the two are taken to be less than half a day apart. */
    double since(ClockTime other) {
        return sinceByDate(other).orElse(sinceByClock(other, -DAY_SECONDS / 2.0));
    }
}
