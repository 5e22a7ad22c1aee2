%% Standard output, and the devices of file.erl. All text is UTF-8.
-module(io).

getopts(_) -> [{encoding, unicode}].
setopts(_, [{encoding, utf8}]) -> ok.
printable_range() -> latin1.

format(Format, Values) -> erli:print(unicode:characters_to_binary(io_lib:format(Format, Values))).
fwrite(Format, Values) -> format(Format, Values).
fwrite(Device, Format, Values) -> put_chars(Device, io_lib:format(Format, Values)).
nl(Device) -> put_chars(Device, "\n").
put_chars(Device, Text) -> persistent_term:put(Device, [buffered(Device), Text]).

get_line(Device, _Prompt) ->
    case lists:splitwith(fun(C) -> C =/= $\n end, buffered(Device)) of
        {[], []} -> eof;
        {Line, []} -> leave(Device, [], Line);
        {Line, [$\n | Rest]} -> leave(Device, Rest, Line ++ "\n")
    end.

scan_erl_form(Device, _Prompt, Location, Options) ->
    case erl_scan:tokens([], buffered(Device), Location, Options) of
        {done, Result, Rest} ->
            leave(Device, Rest, Result);
        {more, Continuation} ->
            {done, Result, eof} = erl_scan:tokens(Continuation, eof, Location, Options),
            leave(Device, [], Result)
    end.

buffered(Device) -> persistent_term:get(Device, []).

leave(Device, Rest, Result) ->
    persistent_term:put(Device, Rest),
    Result.
