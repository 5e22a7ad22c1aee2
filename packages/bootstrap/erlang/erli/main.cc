// The command line. See docs/bootstrap/erlang.md.
#include "code.h"
#include "syntax.h"
#include <pthread.h>

static const char USAGE[] = "usage: erli [-IDIRECTORY]... [-DNAME=VALUE]... MODULE FUNCTION [ARGUMENT]...";

static void option(const std::string &word) {
    size_t equals = word.find('=');
    if (word.starts_with("-I"))
        search_path.push_back(word.substr(2));
    else if (word.starts_with("-D") && equals != std::string::npos)
        predefined += "-define(" + word.substr(2, equals - 2) + "," + word.substr(equals + 1) + ").\n";
    else
        fatal(USAGE);
}

static void *run(void *command_line) {
    char **word = static_cast<char **>(command_line);
    while (*word && **word == '-')
        option(*word++);
    if (!word[0] || !word[1])
        fatal(USAGE);
    try {
        Terms arguments;
        for (char **argument = word + 2; *argument; argument++)
            arguments.push_back(characters(*argument));
        apply_fun(make_fun(find_function(atom(word[0]), atom(word[1]), arguments.size())), arguments);
    } catch (const Exception &exception) {
        std::string place = last_called ? ", after a call of " + describe(last_called->name) : "";
        fatal("uncaught " + show(exception.type) + ": " + show(exception.reason) + place);
    }
    return nullptr;
}

int main(int, char **argv) {
    create_stack();
    define_number_natives();
    define_data_natives();
    define_system_natives();

    // Erlang programs recurse deeply, and only a new thread can choose the size of its stack.
    pthread_attr_t attributes;
    pthread_t thread;
    pthread_attr_init(&attributes);
    pthread_attr_setstacksize(&attributes, size_t(1) << 30);
    if (pthread_create(&thread, &attributes, run, argv + 1))
        fatal("cannot create a stack of 1 GiB");
    return pthread_join(thread, nullptr);
}
