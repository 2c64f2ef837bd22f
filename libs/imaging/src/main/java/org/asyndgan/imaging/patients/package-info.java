/**
 * Assigns cases to patients, and patients to splits.
 *
 * <p>{@code PatientGroups} and {@code NearDuplicates} join the {@code CaseFiles} of one person, and {@code Watermark} recognises
 * the cases that belong to no patient, because AsynDGAN has made them. {@code HeldOut} gives each patient a {@code Split}.
 */
package org.asyndgan.imaging.patients;
