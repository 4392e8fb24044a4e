package dev.confab.internal.gossip.membership;

import dev.confab.gossip.wire.PeerId;
import dev.confab.internal.gossip.membership.FormationMessage.Candidacy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What stands between the answers of the seeds and a founding, in words an operator can act on. Immutable. */
record FoundingCheck(Founder self, List<String> seedTexts) {

    /** Silent seeds, other lists, wrong or doubled names; empty if all answers are valid. */
    List<String> problems(List<SeedProbe> seedProbes) {
        List<String> problems = new ArrayList<>();
        Map<PeerId, Founder> byName = new HashMap<>(Map.of(self.name(), self));
        Map<PeerId, String> seatOf = new HashMap<>(Map.of(self.name(), "this node"));
        for (SeedProbe seedProbe : seedProbes) {
            Candidacy heard = seedProbe.heard();
            String problem = heard == null ? seedProbe.silence() : mismatch(seedProbe.seed(), heard);
            if (problem == null && heard != null) {
                Founder twin = byName.putIfAbsent(heard.self().name(), heard.self());
                String twinSeat = seatOf.putIfAbsent(heard.self().name(), "seed " + seedProbe.seed());
                problem = twin == null ? null : doubled(seedProbe.seed(), heard.self(), twin, String.valueOf(twinSeat));
            }
            if (problem != null) {
                problems.add(problem);
            }
        }
        return problems;
    }

    /** All candidates, sorted by name; call it where there are no problems. */
    List<Founder> view(List<SeedProbe> seedProbes) {
        List<Founder> view = new ArrayList<>(List.of(self));
        for (SeedProbe seedProbe : seedProbes) {
            Candidacy heard = seedProbe.heard();
            if (heard != null) {
                view.add(heard.self());
            }
        }
        return view.stream().sorted().toList();
    }

    /** The seeds that have not told this same view. */
    List<String> disagreements(List<SeedProbe> seedProbes, List<Founder> view) {
        List<String> disagreements = new ArrayList<>();
        for (SeedProbe seedProbe : seedProbes) {
            Candidacy heard = seedProbe.heard();
            if (heard == null || !FoundingRecord.areSame(view, heard.view())) {
                disagreements.add("seed " + seedProbe.seed() + ": it has not heard from all seeds yet");
            }
        }
        return disagreements;
    }

    private @Nullable String mismatch(Seed seed, Candidacy heard) {
        Founder other = heard.self();
        if (!heard.seeds().equals(seedTexts)) {
            return "seed " + seed + " has another seed list: " + seedTexts + " here, " + heard.seeds()
                    + " there; make them equal";
        }
        if (!seed.means(other.name(), other.address())) {
            return "seed " + seed + " answers as " + other + "; put that into the seed list of every seed";
        }
        return null;
    }

    private static String doubled(Seed seed, Founder other, Founder twin, String twinSeat) {
        return other.isSameAs(twin)
                ? "seed " + seed + " and " + twinSeat + " are the same node, " + other.name() + "; list it once"
                : "seed " + seed + " and " + twinSeat + " are two nodes named " + other.name()
                        + "; give each its own name";
    }
}
