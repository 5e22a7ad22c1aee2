%% Text files for yecc. A file is read when it is opened, or written when it is closed.
%% In between, persistent_term holds the text that remains to be read or has been written.
-module(file).

open(Path, [read | _]) ->
    maybe
        {ok, Bytes} ?= file:read_file(Path),
        device(read, Path, unicode:characters_to_list(Bytes))
    end;
open(Path, [write | _]) ->
    device(write, Path, []).

device(Mode, Path, Text) ->
    Device = {Mode, make_ref(), Path},
    persistent_term:put(Device, Text),
    {ok, Device}.

close({read, _, _}) -> ok;
close({write, _, Path} = Device) -> file:write_file(Path, unicode:characters_to_binary(persistent_term:get(Device, []))).

get_cwd() -> {ok, "/"}.
