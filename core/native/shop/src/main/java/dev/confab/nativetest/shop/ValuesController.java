package dev.confab.nativetest.shop;

import dev.confab.settings.Flag;
import dev.confab.settings.Flags;
import dev.confab.settings.Subject;
import dev.confab.spring.Live;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows what the beans have now. */
@RestController
class ValuesController {

    private final LiveMembers members;
    private final DbProperties db;
    private final Live<Mail> mail;
    private final BoundValues bound;
    private final Flag<Boolean> flag;

    /** Not a bean. */
    @ConfigurationProperties("mail")
    record Mail(
            @DefaultValue("localhost") String host,
            @DefaultValue("1s") Duration pause) {}

    ValuesController(LiveMembers members, DbProperties db, Live<Mail> mail, BoundValues bound, Flags flags) {
        this.members = members;
        this.db = db;
        this.mail = mail;
        this.bound = bound;
        this.flag = flags.flag("new-login", Boolean.class, false);
    }

    @GetMapping("/values")
    List<String> values() {
        return List.of(
                "members: " + members,
                "password: " + members.password(),
                "db: " + db,
                "mail: " + mail.get().host() + " " + mail.get().pause(),
                "bound: " + bound,
                "flag: " + flag.get(Subject.of("ada").with("tier", "beta")) + " " + flag.get(Subject.of("bob")),
                "debug: " + LoggerFactory.getLogger("shop").isDebugEnabled());
    }
}
