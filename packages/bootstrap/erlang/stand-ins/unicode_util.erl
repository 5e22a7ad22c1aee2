%% Upstream generates this module from the Unicode tables, with a script that needs it.
%% This one is right for ASCII, and treats any other code point as a whole character without case.
-module(unicode_util).
-export([cp/1, gc/1, whitespace/0, is_whitespace/1, lowercase/1, uppercase/1]).

%% The first code point of nested lists and binaries, followed by the rest.
cp([C | _] = Text) when is_integer(C) -> Text;
cp([Nested | Rest]) ->
    case cp(Nested) of
        [] -> cp(Rest);
        [C] -> [C | Rest];
        [C | More] -> [C, More | Rest]
    end;
cp(<<C/utf8, Rest/binary>>) -> [C | Rest];
cp(Empty) when Empty =:= []; Empty =:= <<>> -> [].

gc(Text) ->
    case cp(Text) of
        [$\r | Rest] ->
            case cp(Rest) of
                [$\n | After] -> ["\r\n" | After];
                _ -> [$\r | Rest]
            end;
        Other -> Other
    end.

whitespace() -> ["\r\n" | "\t\n\v\f\r "].
is_whitespace(C) -> lists:member(C, whitespace()).

lowercase(Text) -> change_case(cp(Text), $A, $a).
uppercase(Text) -> change_case(cp(Text), $a, $A).

change_case([C | Rest], From, To) when C >= From, C < From + 26 -> [C - From + To | Rest];
change_case(Other, _, _) -> Other.
