/* image.c: the config and the manifest of an image with one layer, as docs/reference/image.md specifies them.
 * The image's digest is that of its manifest. */

/* What a chain of stages has built, from its FROM scratch. */
struct stage {
    char *name, *root, *directory;
    int user, group;
    struct item *environment, *arguments, *labels;
    char *history;                      /* entries of JSON, each after a comma */
    int layers;
    int has_more;                       /* it has a setting that the config below does not describe */
};

/* Text that JSON would have to escape is refused. */
char *quoted(char *text) {
    int i;
    for (i = 0; text[i]; i++)
        if (text[i] < ' ' || index_of("\"\\<>&", text[i]) >= 0) refuse("cannot put this in a config: ", text);
    return join("\"", text, "\"");
}

void add_history(struct stage *stage, char *instruction, int has_layer) {
    char *entry = join(",{\"created\":\"1970-01-01T00:00:00Z\",\"created_by\":", quoted(instruction), "");
    entry = join(entry, ",\"comment\":\"buildkit.dockerfile.v0\"", has_layer ? "}" : ",\"empty_layer\":true}");
    stage->history = join(stage->history, entry, "");
    stage->layers += has_layer;
}

char *document;

void add(char *a, char *b, char *c) { document = join(document, join(a, b, c), ""); }

char *config_of(struct stage *stage, char *layer) {
    struct item *item;
    document = "{\"architecture\":\"amd64\",\"config\":{\"Env\":[";
    for (item = stage->environment; item; item = item->next)
        add(quoted(join(item->key, "=", item->value)), item->next ? "," : "]", "");
    add(",\"WorkingDir\":\"/\"", stage->labels ? ",\"Labels\":{" : "", "");
    for (item = stage->labels; item; item = item->next)
        add(join(quoted(item->key), ":", quoted(item->value)), item->next ? "," : "}", "");
    add("},\"created\":\"1970-01-01T00:00:00Z\",\"history\":[", stage->history + 1, "],\"os\":\"linux\",");
    add("\"rootfs\":{\"type\":\"layers\",\"diff_ids\":[", quoted(layer), "]}}");
    return document;
}

char *manifest_of(char *config, char *layer) {
    document = "{\n";
    add("  \"schemaVersion\": 2,\n", "", "");
    add("  \"mediaType\": \"application/vnd.oci.image.manifest.v1+json\",\n", "", "");
    add("  \"config\": {\n", "", "");
    add("    \"mediaType\": \"application/vnd.oci.image.config.v1+json\",\n", "", "");
    add("    \"digest\": ", quoted(digest_of(config)), ",\n");
    add("    \"size\": ", decimal(length(config)), "\n  },\n");
    add("  \"layers\": [\n    {\n", "", "");
    add("      \"mediaType\": \"application/vnd.oci.image.layer.v1.tar\",\n", "", "");
    add("      \"digest\": ", quoted(layer), ",\n");
    add("      \"size\": ", decimal(layer_size), ",\n");
    add("      \"annotations\": {\n        \"buildkit/rewritten-timestamp\": \"0\"\n      }\n    }\n  ]\n}", "", "");
    return document;
}

char *image_digest(struct stage *stage) {
    if (stage->layers != 1 || stage->has_more)
        refuse("the last stage must have one COPY, and besides it only ", "ARG, ENV and LABEL");
    char *layer = layer_digest(stage->root);
    return digest_of(manifest_of(config_of(stage, layer), layer));
}
