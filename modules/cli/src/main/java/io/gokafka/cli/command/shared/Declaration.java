package io.gokafka.cli.command.shared;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a {@link Command}, together with JCommander's annotations on its fields. The help, shell completion and {@code
 * docs/reference/cli.md} are generated from these annotations.
 *
 * <p>The name comes from the class: {@code TopicsDeleteRecordsCommand} is {@code topics delete-records}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Declaration {
    /** The positional arguments, such as {@code TOPIC [KEY...]}. */
    String arguments() default "";

    /** What the command does: an imperative of up to 80 characters, in lower case and without a period. */
    String summary();

    /** At least one example command line, with the most common first. A line may end with a {@code # comment}. */
    String[] examples();

    /**
     * What the summary and the flags do not cover, as Markdown with paragraphs, lists, indented blocks and links. A link is either a path
     * from the repository's root or another command, such as {@code #topics-alter}.
     */
    String details() default "";
}
