package io.gokafka.cli.command.shared;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Declares a {@link Command}, together with JCommander's annotations on the command's fields. The help, the shells'
 * completions and {@code docs/reference/cli.md} are made from these annotations.
 *
 * <p>The class gives the name: {@code TopicsDeleteRecordsCommand} is {@code topics delete-records}.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Declaration {
    /** The positional arguments, such as {@code TOPIC [KEY...]}. */
    String arguments() default "";

    /** What the command does: an imperative of up to 80 characters, in lower case and without a period. */
    String summary();

    /** At least one line for a shell, the most usual line first. A line may end with a {@code # comment}. */
    String[] examples();

    /**
     * What the summary and the flags do not say. The text is Markdown with paragraphs, lists, indented blocks and
     * links. A link names a page from the root of the repository, or another command as {@code #topics-alter}.
     */
    String details() default "";
}
