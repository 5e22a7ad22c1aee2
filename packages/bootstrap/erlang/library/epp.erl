%% All sources are UTF-8, so no file is searched for a comment that names its encoding.
-module(epp).

default_encoding() -> utf8.
set_encoding(_Device) -> none.
