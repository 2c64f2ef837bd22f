package org.asyndgan.imaging.volume;

import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.asyndgan.base.CodedException;
import org.asyndgan.imaging.dicom.DataSet;
import org.asyndgan.imaging.dicom.FunctionalGroups;
import org.asyndgan.imaging.dicom.Tag;

/**
 * Finds the factor from rescaled PET values to standardised uptake values by body weight, as in the vendor-neutral pseudo-code of
 * the Quantitative Imaging Biomarkers Alliance (QIBA).
 *
 * <pre>SUV [g/ml] = activity [Bq/ml] · 1000 · weight [kg] / (dose [Bq] · 2^(−t / half-life))</pre>
 *
 * <p>t is the time from the injection to the moment to which the scanner has corrected the decay. Messages name fields, and never
 * give a patient's weight or a date.
 */
final class Suv {

    private static final String BECQUERELS = "BQML";
    private static final String GRAMS = "GML";

    /** The factors of a series' slices may differ by this fraction, because the clocks of its bed positions are rounded. */
    private static final double MAX_SPREAD = 0.02;

    /** Enhanced PET states the dose in MBq, and so do some classic files. No scan is made with so few Bq. */
    private static final double MAX_DOSE_MBQ = 10_000;

    private static final double MAX_WEIGHT_KG = 700;

    /** After this many, too little is left for a scan, so the times are wrong. */
    private static final int MAX_HALF_LIVES = 10;

    /** A dynamic scan may begin shortly before the injection. */
    private static final int MIN_DELAY_SECONDS = -600;

    private final DicomSlice slice;

    private Suv(DicomSlice slice) {
        this.slice = slice;
    }

    /** Fails with ADG-206 if a field is missing, or declares what cannot be converted. */
    static double factor(List<DicomSlice> slices) {
        Optional<ClockTime> earliest = slices.stream()
                .flatMap(slice -> new Suv(slice).acquisition().stream())
                .reduce((one, other) -> other.since(one) < 0 ? other : one);
        DoubleSummaryStatistics factors = slices.stream()
                .mapToDouble(slice -> new Suv(slice).factor(earliest))
                .summaryStatistics();
        if (!(factors.getMax() <= factors.getMin() * (1 + MAX_SPREAD) && factors.getMax() < Float.MAX_VALUE)) {
            throw new Suv(slices.getFirst())
                    .refused("the slices of its series differ in their units, doses, weights or times of reference");
        }
        return factors.getAverage();
    }

    /** The mapping of an enhanced frame to Bq/ml, or else to SUV. It replaces the rescale slope and intercept. */
    static Optional<DataSet> mapping(FunctionalGroups groups, int frame) {
        List<DataSet> mappings = groups.items(frame, Tag.REAL_VALUE_MAPPING);
        return Stream.of(BECQUERELS, GRAMS)
                .flatMap(units ->
                        mappings.stream().filter(mapping -> unitsOf(mapping).equals(units)))
                .findFirst();
    }

    private static String unitsOf(DataSet mapping) {
        String code = mapping.item(Tag.MEASUREMENT_UNITS)
                .flatMap(item -> item.text(Tag.CODE_VALUE))
                .orElse("");
        return switch (code.toLowerCase(Locale.ROOT)) {
            case "bq/ml" -> BECQUERELS;
            case "g/ml{suvbw}", "{suvbw}g/ml" -> GRAMS;
            default -> code;
        };
    }

    private double factor(Optional<ClockTime> earliest) {
        if (lacks("ATTN", Tag.IS_ATTENUATION_CORRECTED)) {
            throw refused("it is not corrected for attenuation", "Use the study's corrected series");
        }
        if (lacks("DECY", Tag.IS_DECAY_CORRECTED)) {
            throw refused("it is not corrected for decay", "Use the study's corrected series");
        }
        int frame = slice.source().index();
        String units = mapping(slice.groups(), frame)
                .map(Suv::unitsOf)
                .or(() -> text(Tag.UNITS))
                .or(() -> slice.groups().group(frame, Tag.REAL_VALUE_MAPPING).map(Suv::unitsOf))
                .orElseThrow(() -> missing("Units", Tag.UNITS));
        return switch (units) {
            case BECQUERELS -> fromActivity(earliest);
            case GRAMS -> {
                String type = text(Tag.SUV_TYPE).orElse("BW");
                if (!type.equals("BW")) {
                    throw refused(
                            "its " + field("SUVType", Tag.SUV_TYPE) + " is " + type + ", and not BW",
                            "Export it in Bq/ml");
                }
                yield 1;
            }
            case "CNTS" ->
                philips(Tag.PHILIPS_SUV_FACTOR)
                        .or(() -> philips(Tag.PHILIPS_ACTIVITY_FACTOR)
                                .map(toActivity -> toActivity * fromActivity(earliest)))
                        .orElseThrow(() -> refused(
                                "it is in counts (CNTS), and has neither of Philips's scale factors (7053,1000) and (7053,1009)",
                                "Export it in Bq/ml, or with its private elements"));
            default ->
                throw refused(
                        "its " + field("Units", Tag.UNITS) + " are " + units + ", and not BQML, GML or CNTS",
                        "Export it in Bq/ml");
        };
    }

    private boolean lacks(String correction, Tag enhancedFlag) {
        return text(Tag.CORRECTIONS).filter(all -> !all.contains(correction)).isPresent()
                || text(enhancedFlag).equals(Optional.of("NO"));
    }

    /** Anonymisers may keep the factor and remove the name of its creator. */
    private Optional<Double> philips(Tag factor) {
        boolean isPhilips = text(Tag.PHILIPS_CREATOR)
                .or(() -> text(Tag.MANUFACTURER))
                .orElse("")
                .toUpperCase(Locale.ROOT)
                .contains("PHILIPS");
        return isPhilips ? positive(holder(factor), factor) : Optional.empty();
    }

    private double fromActivity(Optional<ClockTime> earliest) {
        double kilograms = positive(holder(Tag.PATIENT_WEIGHT), Tag.PATIENT_WEIGHT)
                .orElseThrow(() -> missing("PatientWeight", Tag.PATIENT_WEIGHT));
        if (kilograms > MAX_WEIGHT_KG) {
            throw refused("its " + field("PatientWeight", Tag.PATIENT_WEIGHT) + " is too high to be in kg");
        }
        List<DataSet> tracers = holder(Tag.RADIOPHARMACEUTICALS).items(Tag.RADIOPHARMACEUTICALS);
        if (tracers.isEmpty()) {
            throw missing("RadiopharmaceuticalInformationSequence", Tag.RADIOPHARMACEUTICALS);
        }
        DataSet tracer = tracers.getFirst();
        double dose =
                positive(tracer, Tag.TOTAL_DOSE).orElseThrow(() -> missing("RadionuclideTotalDose", Tag.TOTAL_DOSE));
        double becquerels = dose < MAX_DOSE_MBQ ? dose * 1e6 : dose;
        return 1000 * kilograms / (becquerels * remainingFraction(tracer, earliest));
    }

    private double remainingFraction(DataSet tracer, Optional<ClockTime> earliest) {
        Optional<ClockTime> stated = ClockTime.of(text(Tag.DECAY_CORRECTION_DATE_TIME));
        String correction = stated.isPresent()
                ? "START"
                : text(Tag.DECAY_CORRECTION)
                        .orElseThrow(() -> slice.groups().count() > 0
                                ? missing("DecayCorrectionDateTime", Tag.DECAY_CORRECTION_DATE_TIME)
                                : missing("DecayCorrection", Tag.DECAY_CORRECTION));
        if (correction.equals("ADMIN")) {
            return 1;
        }
        if (!correction.equals("START")) {
            throw refused(
                    "its " + field("DecayCorrection", Tag.DECAY_CORRECTION) + " is " + correction
                            + ", and not START or ADMIN",
                    "Use the study's corrected series");
        }
        double halfLife =
                positive(tracer, Tag.HALF_LIFE).orElseThrow(() -> missing("RadionuclideHalfLife", Tag.HALF_LIFE));
        return Math.pow(2, -delay(tracer, stated.orElseGet(() -> scanStart(earliest, halfLife)), halfLife) / halfLife);
    }

    /** A series that was processed later has the time of that work, so the start of the scan must then come from elsewhere. */
    private ClockTime scanStart(Optional<ClockTime> earliest, double halfLife) {
        return ClockTime.of(text(Tag.SERIES_DATE), text(Tag.SERIES_TIME))
                .filter(series -> earliest.isEmpty() || series.since(earliest.get()) < 1)
                .or(() -> text(Tag.GE_CREATOR)
                        .filter("GEMS_PETD_01"::equals)
                        .flatMap(_ -> ClockTime.of(text(Tag.GE_SCAN_START))))
                .or(() -> startByFrame(halfLife))
                .or(() -> earliest)
                .orElseThrow(() -> missing("SeriesTime", Tag.SERIES_TIME));
    }

    /** FrameReferenceTime leads from the start of the scan to a moment in the frame: to its own start with GE, and otherwise to its mean activity. */
    private Optional<ClockTime> startByFrame(double halfLife) {
        Optional<Double> referenceMillis = holder(Tag.FRAME_REFERENCE_TIME).decimal(Tag.FRAME_REFERENCE_TIME);
        boolean isGe = text(Tag.MANUFACTURER).orElse("").matches("(?i)GE(MS)?\\b.*");
        return referenceMillis
                .filter(millis -> millis > 0 || (isGe && millis == 0))
                .flatMap(millis -> acquisition()
                        .map(start -> start.plus((isGe ? 0 : secondsToMeanActivity(halfLife)) - millis / 1000)));
    }

    /** ln(λT / (1 − e^(−λT))) / λ, for the decay rate λ and the frame's duration T. */
    private double secondsToMeanActivity(double halfLife) {
        double millis = positive(holder(Tag.FRAME_DURATION), Tag.FRAME_DURATION)
                .orElseThrow(() -> missing("ActualFrameDuration", Tag.FRAME_DURATION));
        double rate = Math.log(2) / halfLife;
        double decay = rate * millis / 1000;
        return Math.log(decay / -Math.expm1(-decay)) / rate;
    }

    /**
     * The seconds since the injection. Where dates are missing or were changed, the clock alone tells it, also across midnight, but only for
     * a tracer that does not last a day.
     */
    private double delay(DataSet tracer, ClockTime reference, double halfLife) {
        ClockTime injection = ClockTime.of(tracer.text(Tag.INJECTION_DATE_TIME))
                .or(() -> ClockTime.of(Optional.empty(), tracer.text(Tag.INJECTION_TIME)))
                .orElseThrow(() -> missing("RadiopharmaceuticalStartTime", Tag.INJECTION_TIME));
        double max = MAX_HALF_LIVES * halfLife;
        Optional<Double> byDate =
                reference.sinceByDate(injection).filter(seconds -> seconds >= MIN_DELAY_SECONDS && seconds <= max);
        if (byDate.isPresent()) {
            return byDate.get();
        }
        if (max > ClockTime.DAY_SECONDS) {
            throw refused("its tracer lasts for days, but "
                    + field("RadiopharmaceuticalStartDateTime", Tag.INJECTION_DATE_TIME) + " and "
                    + field("SeriesDate", Tag.SERIES_DATE) + " are missing or do not fit together");
        }
        double byClock = reference.sinceByClock(injection, MIN_DELAY_SECONDS);
        if (byClock > max) {
            throw refused("its " + field("RadiopharmaceuticalStartTime", Tag.INJECTION_TIME)
                    + " is after the scan, or more than " + MAX_HALF_LIVES + " half-lives before it");
        }
        return byClock;
    }

    private Optional<ClockTime> acquisition() {
        return ClockTime.of(text(Tag.ACQUISITION_DATE), text(Tag.ACQUISITION_TIME));
    }

    private DataSet holder(Tag tag) {
        return slice.groups().holder(slice.source().index(), tag);
    }

    private Optional<String> text(Tag tag) {
        return holder(tag).text(tag);
    }

    private static Optional<Double> positive(DataSet holder, Tag tag) {
        return holder.decimal(tag).filter(number -> number > 0 && Double.isFinite(number));
    }

    private static String field(String keyword, Tag tag) {
        return String.format(Locale.ROOT, "%s (%04X,%04X)", keyword, tag.code() >>> 16, tag.code() & 0xffff);
    }

    private CodedException missing(String keyword, Tag tag) {
        return refused(
                "its " + field(keyword, tag) + " is missing or invalid",
                "Export it again with an anonymiser that keeps this field");
    }

    private CodedException refused(String why) {
        return refused(why, "Correct its headers");
    }

    private CodedException refused(String why, String remedy) {
        return slice.file()
                .refused("it is PET that cannot be converted to SUV, because " + why + ". " + remedy
                        + ", or supply the scan in SUV as NIfTI");
    }
}
