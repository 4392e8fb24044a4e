package dev.confab.internal.statuspage;

import dev.confab.internal.statuspage.StatusReport.Configuration;
import dev.confab.internal.statuspage.StatusReport.KeyValue;
import dev.confab.internal.statuspage.StatusReport.NamespaceKeys;

/** Writes a page of namespaces, each to be opened, or one namespace. Confined to one thread. */
record HtmlConfiguration(Html html, Configuration configuration, PageQuery query) {

    void add() {
        html.add("<section id=\"configuration\"><h2>Configuration</h2>");
        addSearch();
        if (query.namespace() != null || !query.search().isEmpty()) {
            html.add("<p><a href=\"/#configuration\">All {} namespaces</a></p>", configuration.count());
        } else if (configuration.count() == 0) {
            html.add("<p class=\"quiet\">There are no keys yet.</p>");
        }
        configuration.namespaces().forEach(this::addNamespace);
        addPages();
        html.add("</section>");
    }

    private void addSearch() {
        String label = query.namespace() == null ? "Namespace or key" : "Key in this namespace";
        html.add("<form id=\"search\" role=\"search\" action=\"/#configuration\">");
        if (query.namespace() != null) {
            html.add("<input type=\"hidden\" name=\"namespace\" value=\"{}\">", query.namespace());
        }
        html.add(
                "<input type=\"search\" name=\"q\" value=\"{}\" maxlength=\"{}\" placeholder=\"{}\" aria-label=\"{}\""
                        + " autocapitalize=\"off\" spellcheck=\"false\"><button>Search</button></form>",
                query.search(),
                PageQuery.SEARCH_CHARS_MAX,
                label,
                label);
        if (configuration.searchNote() != null) {
            html.add("<p>{}</p>", configuration.searchNote());
        }
    }

    private void addNamespace(NamespaceKeys namespace) {
        boolean isOpen = query.namespace() != null || configuration.count() == 1 || namespace.matches() != null;
        html.add(isOpen ? "<details id=\"namespace-{}\" open>" : "<details id=\"namespace-{}\">", namespace.name())
                .add(
                        "<summary><b>{}</b> <span class=\"quiet\">{}, changed at revision {}</span></summary><table>",
                        namespace.name(),
                        (namespace.matches() == null ? "" : namespace.matches() + " of ") + keys(namespace.size()),
                        namespace.revision());
        for (KeyValue key : namespace.keys()) {
            html.add(
                    "<tr><th scope=\"row\">{}</th><td>{}</td></tr>", key.key(), key.value() == null ? "" : key.value());
        }
        html.add("</table>");
        if (query.namespace() == null && namespace.listed() > namespace.keys().size()) {
            html.add("<p><a href=\"{}\">All {}</a></p>", link(query.allOf(namespace)), keys(namespace.listed()));
        }
        html.add("</details>");
    }

    private static String keys(int count) {
        return count == 1 ? "1 key" : count + " keys";
    }

    private void addPages() {
        if (query.page() > 0) {
            html.add("<a href=\"{}\">Back</a>", link(query.turned(-1)));
        }
        if (!configuration.isLast()) {
            html.add("<a href=\"{}\">More</a>", link(query.turned(1)));
        }
    }

    /** Leads the reader back to this part of the page. */
    private static String link(PageQuery target) {
        return target.link() + "#configuration";
    }
}
