package dev.confab.faulttest.checker;

import dev.confab.faulttest.history.History;
import dev.confab.faulttest.history.Registers;
import dev.confab.faulttest.history.SettingRead;
import dev.confab.faulttest.history.SettingRead.Way;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;

/** The {@link Mutations} of what records and flags have read. */
final class SettingMutations {

    private SettingMutations() {}

    static Optional<History> lagInRecord(History good, Random random) {
        return lag(good, random, Way.RECORD);
    }

    static Optional<History> lagInFlag(History good, Random random) {
        return lag(good, random, Way.FLAG);
    }

    /** Leaves one read only, which has the values of the revision before the last change that it was told of. */
    private static Optional<History> lag(History good, Random random, Way way) {
        Registers registers = Registers.of(good);
        return pick(good, random, read -> read.way() == way && read.told() != SettingRead.NOT_TOLD && hasValue(read))
                .map(read -> read.withTold(read.to()))
                .map(read -> good.withSettingReads(List.of(older(registers, read))));
    }

    /** Leaves two reads that were told of nothing, in the wrong order. */
    static Optional<History> goBack(History good, Random random) {
        Registers registers = Registers.of(good);
        return pick(
                        good,
                        random,
                        read -> !written(read, older(registers, read)).isEmpty() && hasValue(older(registers, read)))
                .map(read -> read.withTold(SettingRead.NOT_TOLD))
                .map(read -> good.withSettingReads(List.of(read, older(registers, read))));
    }

    /** A record has one key of a transaction, and lacks another. */
    static Optional<History> tear(History good, Random random) {
        Registers registers = Registers.of(good);
        return pick(good, random, read -> written(read, older(registers, read)).size() > 1)
                .map(read -> {
                    SettingRead before = older(registers, read);
                    String key = written(read, before).get(0);
                    Map<String, String> half = new HashMap<>(before.values());
                    half.put(key, read.values().get(key));
                    return good.withSettingReads(
                            List.of(read.withTold(SettingRead.NOT_TOLD).withValues(half)));
                });
    }

    private static List<String> written(SettingRead read, SettingRead before) {
        List<String> keys = new ArrayList<>(read.values().keySet());
        keys.removeIf(key -> read.values().get(key).equals(before.values().get(key)));
        keys.removeIf(key -> read.values().get(key).equals(SettingRead.ABSENT));
        keys.sort(null);
        return keys;
    }

    /** Stored values are unique, but defaults come back. */
    private static boolean hasValue(SettingRead read) {
        return read.values().values().stream().anyMatch(value -> !value.equals(SettingRead.ABSENT));
    }

    /** The same read, with the values before their last change. */
    private static SettingRead older(Registers registers, SettingRead read) {
        long revision = read.to();
        while (revision > 0
                && SettingReadChecker.valuesAt(registers, revision, read).equals(read.values())) {
            revision--;
        }
        return read.withValues(SettingReadChecker.valuesAt(registers, revision, read));
    }

    private static Optional<SettingRead> pick(History good, Random random, Predicate<SettingRead> wanted) {
        return Mutations.pick(good.settingReads(), random, read -> read.to() > good.base() && wanted.test(read));
    }
}
