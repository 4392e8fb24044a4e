package dev.confab.internal.flags;

import dev.confab.internal.flags.Token.Kind;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the rules of a flag by recursive descent. A keyword counts only where one is expected. Used once.
 *
 * <pre>
 * rules     = rule { ";" rule } [ ";" ]
 * rule      = ( value | share { "," share } [ "by" label ] ) [ "if" condition { "and" condition } ]
 * share     = value "for" number "%"
 * condition = label ( "=" | "!=" ) item { "," item }
 *           | label ( "&lt;" | "&lt;=" | "&gt;" | "&gt;=" ) ( number | version )
 * </pre>
 */
final class FlagParser {

    static final int RULES_MAX = 1_000;
    static final int PLACEHOLDERS_MAX = 100;

    private static final Pattern PERCENT = Pattern.compile("\\d{1,3}(\\.\\d{1,2}0{0,8})?");
    private static final String QUOTE_IT = "; put a text with a blank or one of ;,=!<>%() in double quotes";

    private final String text;
    private final Tokenizer tokenizer;
    private final List<Token> oddlyQuoted = new ArrayList<>();
    private Token next;
    private int end;
    private int placeholders;

    FlagParser(String text) {
        this.text = text;
        this.tokenizer = new Tokenizer(text);
        this.next = tokenizer.next();
    }

    List<Rule> rules() {
        List<Rule> rules = new ArrayList<>();
        do {
            if (rules.size() == RULES_MAX) {
                throw next.mistake("a flag may have at most " + RULES_MAX + " rules; join those with the same value");
            }
            rules.add(rule());
        } while (takeSign(";") && next.kind() != Kind.END);
        if (rules.stream().noneMatch(Rule::matchesEverybody)) {
            throw next.mistake("no rule matches everybody; end with a value alone, like \"; false\"");
        }
        return List.copyOf(rules);
    }

    /** The words that begin with a single or typographic quote, which is a plain character. */
    List<Token> oddlyQuoted() {
        return oddlyQuoted;
    }

    private Rule rule() {
        int start = next.start();
        Token value = value();
        boolean hasShares = next.isKeyword("for");
        List<Rule.Share> shares = hasShares ? shares(value) : List.of(new Rule.Share(value, 0, Positions.COUNT));
        String by = hasShares && takeKeyword("by") ? label() : SubjectTexts.ID;
        List<Condition> conditions = new ArrayList<>();
        if (takeKeyword("if")) {
            do {
                conditions.add(condition());
            } while (takeKeyword("and"));
        }
        if (!next.isSign(";") && next.kind() != Kind.END) {
            throw conditions.isEmpty() ? afterValue(hasShares) : afterCondition(conditions.get(conditions.size() - 1));
        }
        return new Rule(text.substring(start, end), shares, by, conditions);
    }

    private FlagSyntaxException afterValue(boolean hasShares) {
        return hasShares
                ? next.unexpected("\",\", \"by\", \"if\" or \";\"", "")
                : next.unexpected("\"for\", \"if\" or \";\"", QUOTE_IT);
    }

    private FlagSyntaxException afterCondition(Condition last) {
        String advice = next.isKeyword("or")
                ? "; for \"or\", write another rule, or list the values with commas"
                : next.isKeyword("for") ? "; a share comes first, as in \"true for 10% if tier = beta\"" : QUOTE_IT;
        return next.unexpected((last instanceof Condition.Among ? "\",\", " : "") + "\"and\" or \";\"", advice);
    }

    private List<Rule.Share> shares(Token first) {
        List<Rule.Share> shares = new ArrayList<>(List.of(share(first, 0)));
        while (takeSign(",")) {
            shares.add(share(value(), shares.get(shares.size() - 1).to()));
        }
        return shares;
    }

    private Rule.Share share(Token value, int from) {
        if (!takeKeyword("for")) {
            throw next.unexpected("\"for\" and a share", "; only a semicolon ends a rule");
        }
        Token number = take();
        if (number.kind() != Kind.WORD || !PERCENT.matcher(number.text()).matches()) {
            throw number.unexpected("a share from 0% to 100%, in steps of 0.01%", "");
        } else if (!takeSign("%")) {
            throw next.unexpected("\"%\"", "; write a share like 10% or 0.5%");
        }
        int to = from + new BigDecimal(number.text()).movePointRight(2).intValueExact();
        if (to > Positions.COUNT) {
            throw number.mistake("the shares of this rule come to more than 100%; lower one");
        }
        return new Rule.Share(value, from, to);
    }

    private Condition condition() {
        String label = label();
        Token sign = take();
        if (sign.isSign("=") || sign.isSign("!=")) {
            return new Condition.Among(label, sign.isSign("!="), items());
        }
        Optional<Condition.Order> order = sign.kind() == Kind.SIGN ? Condition.Order.of(sign.text()) : Optional.empty();
        if (order.isEmpty()) {
            throw sign.unexpected("=, !=, <, <=, > or >=", "");
        }
        Token bound = take();
        Scale scale = Scale.of(bound.text());
        if (!bound.isText() || !scale.accepts(bound.text())) {
            throw bound.unexpected("a number like 2.5, or a version like v2.10.1", "");
        }
        return new Condition.Compared(label, order.get(), scale, bound.text());
    }

    private Items items() {
        Set<String> texts = new HashSet<>();
        List<String> prefixes = new ArrayList<>();
        List<String> suffixes = new ArrayList<>();
        List<Placeholder> lists = new ArrayList<>();
        do {
            if (next.kind() == Kind.PLACEHOLDER) {
                lists.add(placeholder(take()));
                continue;
            }
            Token item = text("an item");
            String word = item.text();
            int star = item.kind() == Kind.WORD ? word.indexOf('*') : -1;
            if (star < 0) {
                texts.add(word);
            } else if (star == word.length() - 1) {
                prefixes.add(word.substring(0, star));
            } else if (word.lastIndexOf('*') == 0) {
                suffixes.add(word.substring(1));
            } else {
                throw item.unexpected("a * at one end only", "; in double quotes it is a plain character");
            }
        } while (takeSign(","));
        return new Items(texts, prefixes, suffixes, lists);
    }

    private Placeholder placeholder(Token token) {
        if (++placeholders > PLACEHOLDERS_MAX) {
            throw token.mistake("a flag may have at most " + PLACEHOLDERS_MAX + " placeholders; join some lists");
        }
        return Placeholder.of(token);
    }

    private Token value() {
        return text("a value");
    }

    private String label() {
        Token label = text("the name of a label");
        return label.isKeyword(SubjectTexts.ID) ? SubjectTexts.ID : label.text();
    }

    private Token text(String expected) {
        if (!next.isText()) {
            throw next.unexpected(
                    expected,
                    next.kind() == Kind.PLACEHOLDER ? "; a placeholder stands only for items after = or !=" : "");
        }
        if (next.kind() == Kind.WORD && "'`‘“„".indexOf(next.text().charAt(0)) >= 0) {
            oddlyQuoted.add(next);
        }
        return take();
    }

    private boolean takeSign(String sign) {
        return takeIf(next.isSign(sign));
    }

    private boolean takeKeyword(String keyword) {
        return takeIf(next.isKeyword(keyword));
    }

    private boolean takeIf(boolean isThere) {
        if (isThere) {
            take();
        }
        return isThere;
    }

    private Token take() {
        Token taken = next;
        end = taken.end();
        next = tokenizer.next();
        return taken;
    }
}
