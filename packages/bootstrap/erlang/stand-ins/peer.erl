%% At startup, kernel asks whether another node controls this one. That is all it needs of upstream's module.
-module(peer).
-export([supervision_child_spec/0]).

supervision_child_spec() -> none.
