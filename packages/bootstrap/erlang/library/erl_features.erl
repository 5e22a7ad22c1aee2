%% The keywords that upstream's module takes from the running system.
-module(erl_features).

keywords() -> ['maybe', 'else'].
