package org.asyndgan.discriminator.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpRequestWrapper;
import java.net.InetSocketAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoopbackOnlyFilterTest {

    @ParameterizedTest
    @CsvSource({
        "/health, true",
        "/prometheus, true",
        "/, false",
        "/api/site, false",
        "/files/1.png, false",
        "/health/../api/site, false"
    })
    void anotherMachineGetsOnlyHealthAndMetrics(String path, boolean isOpen) {
        HttpRequest<?> request = new HttpRequestWrapper<Object>(HttpRequest.GET(path)) {
            @Override
            public InetSocketAddress getRemoteAddress() {
                return new InetSocketAddress("192.0.2.1", 4000);
            }
        };

        var refusal = new LoopbackOnlyFilter(new SitePageProperties(false), new PageToken()).filter(request);

        assertThat(refusal == null).isEqualTo(isOpen);
    }
}
