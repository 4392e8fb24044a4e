package dev.confab.internal.format;

import static dev.confab.format.ConfigFormat.PROPERTIES;
import static dev.confab.format.ConfigFormat.YAML;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import dev.confab.format.ConfigFormat;
import dev.confab.format.ConfigFormatException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which comment of a file describes which key. */
final class CommentsTest {

    @Test
    void shouldTakeTheCommentsAboveAndBesideAKey() {
        FileComments comments = read(YAML, """
                pool:
                  # First paragraph.
                  #
                  ## Second.
                  size: 5 # connections
                  idle: 1 # Begins here
                          # and goes on.
                  wait:
                    3s # on the next line
                    # Ends the pool.
                port: 80
                # Apart.

                host: a
                """);

        assertThat(comments.byKey())
                .containsExactly(
                        entry("pool.size", "First paragraph.\n\nSecond.\nconnections"),
                        entry("pool.idle", "Begins here\nand goes on."),
                        entry("pool.wait", "on the next line"));
        assertThat(comments.otherLines()).containsExactly(10, 12);
    }

    @Test
    void shouldGiveTheCommentOfAParentToItsOnlyKeyOrItsList() {
        FileComments comments = read(YAML, """
                # Only key
                a:
                  b:
                    c: 1
                # Group
                group: {x: 1, y: 2} # Also the group
                # Hosts
                hosts:
                  - a
                  - b # Spare
                ports: [1, 2] # Ports
                none: [] # Empty
                # Routes
                routes:
                  # Login
                  - id: auth
                    paths: [x, y] # Paths
                  - {id: shop, uri: y} # Shop
                """);

        assertThat(comments.byKey())
                .containsExactly(
                        entry("a.b.c", "Only key"),
                        entry("hosts", "Hosts"),
                        entry("hosts[1]", "Spare"),
                        entry("ports", "Ports"),
                        entry("none", "Empty"),
                        entry("routes", "Routes"),
                        entry("routes[0].id", "Login"),
                        entry("routes[0].paths[0]", "Paths"),
                        entry("routes[1].id", "Shop"));
        assertThat(comments.otherLines()).containsExactly(5, 6);
        assertThat(read(PROPERTIES, "# A\na[0]=x\n# Spare\na[1]=y\n# B\nb[]=x,y")
                        .byKey())
                .containsExactly(entry("a", "A"), entry("a[1]", "Spare"), entry("b", "B"));
    }

    @Test
    void shouldNotTakeAPartOfAValueForAComment() {
        FileComments yaml = read(YAML, """
                script: | # A script
                  run # now
                  # last line
                a: "x # y
                  # z"
                'b # c': http://host/#top
                tagged: !!map
                  # After a tag
                  d: 1
                """);
        FileComments properties = read(PROPERTIES, """
                a=1 # part of it
                b=x,\\
                  # continued
                c=2
                ! Ends with \\
                d=3
                """);

        assertThat(yaml.byKey()).containsExactly(entry("script", "A script"), entry("tagged.d", "After a tag"));
        assertThat(properties.byKey()).containsExactly(entry("d", "Ends with \\"));
        assertThat(yaml.count() + properties.count()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#other=1",
                "### a.b = some words here",
                "#a.b:1",
                "# other: 1",
                "# other:",
                "# url: \"a b c\"",
                "# other: 1 # with a remark",
                "# testQuery: SELECT 1 FROM DUAL",
                "# DB_HOST: x",
                "# - item",
                "# - id: x",
                "#other: |\n#  some words\n#  and more",
                "#other=a,\\\n# b and c"
            })
    void shouldEndACommentAtASettingThatIsCommentedOut(String setting) {
        FileComments comments = read(YAML, "# Of the other.\n" + setting + "\n# Mine.\nkey: 1");

        assertThat(comments.byKey()).containsExactly(entry("key", "Mine."));
        assertThat(comments.settingLines()).hasSize((int) setting.lines().count());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Caution: slow",
                "WARNING: not in production",
                "default: 5",
                "none: no table is made",
                "0 = no limit",
                "true = on",
                "works if a.b=true",
                "https://example.org/?a=b",
                "One of:\n- fast\n- safe",
                "是否开启：默认 false"
            })
    void shouldNotTakeProseForASetting(String prose) {
        assertThat(read(YAML, "# " + prose.replace("\n", "\n# ") + "\nkey: 1").byKey())
                .containsExactly(entry("key", prose));
    }

    @Test
    void shouldLookPastAnotherValueOfTheSameKey() {
        assertThat(read(YAML, "a:\n  # Size.\n  # maxSize: 9\n  # In MB.\n  max-size: 1")
                        .byKey())
                .containsExactly(entry("a.max-size", "Size.\nIn MB."));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "#\n# Copyright 2020 Acme\n#\n# All rights reserved.",
                "# SPDX-License-Identifier: MIT",
                "#Written by a program\n#Mon Jan 04 10:00:00 UTC 2021",
                "########\n# Database\n########",
                "### Database ###",
                "# ---- Database",
                "#***** Database *****#"
            })
    void shouldSkipHeadersAndBanners(String header) {
        assertThat(read(PROPERTIES, header + "\nkey=1").byKey()).isEmpty();
        assertThat(read(PROPERTIES, header + "\nkey=1").count()).isOne();
    }

    @Test
    void shouldTakeTheCommentOfTheLastActiveDocumentThatHasOne() {
        String file = """
                ---
                ---
                maxSize: 1 # Base
                port: 1 # Base
                hosts: # Base
                - a # Replaced
                ---
                spring.config.activate.on-profile: prod # Directive
                max-size: 2
                port: 2 # Prod
                hosts: [b]
                ---
                spring.config.activate.on-profile: test
                port: 3 # Test
                """;

        assertThat(read(YAML, file, "prod").byKey())
                .containsOnly(entry("max-size", "Base"), entry("port", "Prod"), entry("hosts", "Base"));
        assertThat(read(PROPERTIES, "# Base\na=1\n#---\nspring.config.activate.on-profile=p\n# P\na=2")
                        .byKey())
                .containsOnly(entry("a", "Base"));
        assertThat(read(PROPERTIES, "a=1\n#---\nb=2").count()).isZero();
    }

    @Test
    void shouldNotCopyACommentWithAnAnchor() {
        FileComments comments = read(YAML, """
                main: &db
                  port: &port 1 # Main
                spare:
                  <<: *db # Merged
                  other: *port # Alias
                """);

        assertThat(comments.byKey()).containsExactly(entry("main.port", "Main"), entry("spare.other", "Alias"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void shouldReadAnyLineEndAndEncoding(String end) {
        String file = "a: 😀\n# 端口 😀\n#\tzwei \nb: 1\n".replace("\n", end);

        for (ConfigFormat format : List.of(YAML, PROPERTIES)) {
            for (byte[] bytes : List.of(("\uFEFF" + file).getBytes(UTF_8), file.getBytes(UTF_16))) {
                assertThat(ParsedFile.read("f", bytes, format)
                                .comments(List.of())
                                .byKey())
                        .containsExactly(entry("b", "端口 😀\nzwei"));
            }
        }
    }

    @Test
    void shouldDecodeTheEscapesInACommentOfProperties() {
        assertThat(read(PROPERTIES, "# \\u7aef\\u53e3 \\ud83d C:\\users\\u001b!\na=1")
                        .byKey())
                .containsExactly(entry("a", "端口 \uFFFD C:\\users !"));
    }

    @Test
    void shouldFindTheCommentsOfRandomFiles() {
        List<String> values = List.of("1", "'a # b'", "a#b", "😀", "", "[]", "|%s\n  _# text\n", ">-%s\n  _a # b");
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            StringBuilder file = new StringBuilder();
            Map<String, String> expected = new LinkedHashMap<>();
            for (int group = 0; group < 3; group++) {
                file.append("# Group\ng").append(group).append(":\n");
                for (int i = 0; i < 3; i++) {
                    String above = pick(random, List.of("", "Above " + i));
                    String beside = pick(random, List.of("", "Beside " + i));
                    String value = pick(random, values).replace("_", "  ");
                    String remark = beside.isEmpty() ? "" : " # " + beside;
                    file.append(pick(random, List.of("", "\n", "  # Other\n  # old: 1\n", "  # Apart\n\n")))
                            .append(above.isEmpty() ? "" : "  # " + above + "\n")
                            .append("  k" + i + ": "
                                    + (value.contains("%s") ? value.replace("%s", remark) : value + remark))
                            .append('\n');
                    expected.put("g" + group + ".k" + i, (above + "\n" + beside).strip());
                }
            }
            expected.values().removeIf(String::isEmpty);

            String text = file.toString().replace("\n", pick(random, List.of("\n", "\r\n")));

            assertThat(read(YAML, text).byKey()).as("seed " + seed).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"YAML", "PROPERTIES"})
    void shouldReadTheCommentsOfAnyFileWhoseValuesCanBeRead(ConfigFormat format) {
        List<String> pieces = List.of(
                "\na: ",
                "\nb: ",
                "\n  c: ",
                "\n- ",
                "\n",
                "\r",
                " ",
                "x",
                "😀",
                " # note",
                "\n# note\n",
                "#",
                "!",
                "\\",
                "'",
                "\"",
                "[",
                "]",
                "{",
                "}",
                ",",
                "|",
                "&a ",
                "*a ",
                "<<: ",
                "? ",
                "!!str ",
                "\n---\n",
                "\n...\n",
                "\n#---\n");
        int withComments = 0;
        for (int seed = 0; seed < Integer.getInteger("comments.seeds", 2_000); seed++) {
            Random random = new Random(seed);
            StringBuilder file = new StringBuilder("k: ");
            random.ints(random.nextInt(10), 0, pieces.size()).forEach(i -> file.append(pieces.get(i)));
            ParsedFile parsed;
            Map<String, String> values;
            try {
                parsed = ParsedFile.read("f", file.toString().getBytes(UTF_8), format);
                values = parsed.values(List.of());
            } catch (ConfigFormatException e) {
                continue;
            }

            Map<String, String> comments = parsed.comments(List.of()).byKey();

            assertThat(comments.keySet())
                    .as("seed " + seed)
                    .allMatch(name ->
                            values.keySet().stream().anyMatch(key -> key.equals(name) || key.startsWith(name + "[")));
            withComments += comments.isEmpty() ? 0 : 1;
        }
        assertThat(withComments).isGreaterThan(10);
    }

    private static String pick(Random random, List<String> texts) {
        return texts.get(random.nextInt(texts.size()));
    }

    private static FileComments read(ConfigFormat format, String text, String... profiles) {
        return ParsedFile.read("f", text.getBytes(UTF_8), format).comments(List.of(profiles));
    }
}
