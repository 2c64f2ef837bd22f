package org.asyndgan.unet;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.asyndgan.base.FloatTensor;
import org.asyndgan.imaging.image.Resize;
import org.asyndgan.imaging.image.TrainingSample;
import org.asyndgan.imaging.image.Warp;
import org.asyndgan.nn.device.SampleTransforms;

/** Transforms one sample in Java. */
final class HostTransforms implements SampleTransforms {

    private final int height;
    private final int width;
    private final int plane;
    private TrainingSample sample;
    private float[] values;

    HostTransforms(TrainingSample sample) {
        this.height = sample.labels().height();
        this.width = sample.labels().width();
        this.plane = height * width;
        this.sample = sample;
        this.values = sample.image().toArray();
    }

    /** Returns the transformed sample, after which no transform may follow. */
    TrainingSample result() {
        return sample.withImage(FloatTensor.adopt(values, sample.image().shape()));
    }

    @Override
    public void warp(double[] rows, double[] columns) {
        var warp = new Warp(height, width, rows, columns);
        sample = result().transformed(warp::of, warp::of);
        values = sample.image().toArray();
    }

    @Override
    public void blank(int channel) {
        Arrays.fill(values, channel * plane, (channel + 1) * plane, -1);
    }

    @Override
    public void correctGamma(double[] exponents) {
        for (int i = 0; i < values.length; i++) {
            double unit = Math.max(0, (values[i] + 1) / 2);
            values[i] = (float) Math.min(1, Math.pow(unit, exponents[i / plane]) * 2 - 1);
        }
    }

    @Override
    public void addNoise(double deviation, SplittableRandom random) {
        for (int i = 0; i < values.length; i++) {
            values[i] += (float) (deviation * random.nextGaussian());
        }
    }

    @Override
    public void changeBrightness(double[] factors) {
        for (int i = 0; i < values.length; i++) {
            values[i] = (float) Math.min(1, (values[i] + 1) * factors[i / plane] - 1);
        }
    }

    @Override
    public void changeContrast(double[] factors) {
        for (int from = 0; from < values.length; from += plane) {
            double sum = 0;
            float min = values[from];
            float max = values[from];
            for (int i = from; i < from + plane; i++) {
                sum += values[i];
                min = Math.min(min, values[i]);
                max = Math.max(max, values[i]);
            }
            double mean = sum / plane;
            for (int i = from; i < from + plane; i++) {
                double changed = mean + factors[from / plane] * (values[i] - mean);
                values[i] = (float) Math.max(min, Math.min(max, changed));
            }
        }
    }

    @Override
    public void coarsen(int rows, int columns) {
        float[] coarse = new float[rows * columns];
        for (int from = 0; from < values.length; from += height * width) {
            for (int p = 0; p < coarse.length; p++) {
                int row = p / columns;
                int y = (int) ((row + 0.5) * height / rows);
                int x = (int) ((p % columns + 0.5) * width / columns);
                coarse[p] = values[from + y * width + x];
            }
            new Resize(height, width).of(rows, columns, p -> coarse[p]).copyTo(0, values, from, height * width);
        }
    }

    @Override
    public void blur(double[] kernel) {
        for (int from = 0; from < values.length; from += plane) {
            for (int y = 0; y < height; y++) {
                blurLine(from + y * width, 1, width, kernel);
            }
            for (int x = 0; x < width; x++) {
                blurLine(from + x, width, height, kernel);
            }
        }
    }

    private void blurLine(int begin, int stride, int length, double[] kernel) {
        int radius = kernel.length / 2;
        float[] line = new float[length];
        for (int at = 0; at < length; at++) {
            for (int k = 0; k < kernel.length; k++) {
                int from = Math.clamp(at + k - radius, 0, length - 1);
                line[at] += (float) kernel[k] * values[begin + from * stride];
            }
        }
        for (int at = 0; at < length; at++) {
            values[begin + at * stride] = line[at];
        }
    }
}
