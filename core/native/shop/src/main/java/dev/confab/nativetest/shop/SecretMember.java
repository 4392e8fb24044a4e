package dev.confab.nativetest.shop;

import org.springframework.beans.factory.annotation.Value;

/** Has the sealed value. */
abstract class SecretMember {

    @Value("${password:none}")
    private volatile String password = "";

    String password() {
        return password;
    }
}
