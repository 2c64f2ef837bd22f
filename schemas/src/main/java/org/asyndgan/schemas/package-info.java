/** Classes generated from the Avro contracts in {@code src/main/avro}. Only {@code transport} uses them. */
package org.asyndgan.schemas;
