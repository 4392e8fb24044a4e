module app {
    requires dev.confab;

    opens app to dev.confab;
}
