/** The pages, styles and scripts of the web console. Browsers get them as they are written; the broker has the API that they use. */
module io.gokafka.console {
    requires static org.jspecify;

    exports io.gokafka.console;
}
