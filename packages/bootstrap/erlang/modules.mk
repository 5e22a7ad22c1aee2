# The modules that BEAM loads to start and to run the compiler without optimisation.
KERNEL = application application_controller application_master code code_server erl_distribution \
	erl_signal_handler error_handler error_logger file file_io_server file_server heart kernel kernel_config \
	kernel_refc logger logger_backend logger_config logger_filters logger_formatter logger_h_common \
	logger_handler_watcher logger_olp logger_proxy logger_server logger_simple_h logger_std_h logger_sup \
	os raw_file_io standard_error user_sup

STDLIB = beam_lib binary digraph digraph_utils epp erl_anno erl_bits erl_eval erl_expand_records erl_features \
	erl_internal erl_lint erl_parse erl_scan ets eval_bits filename gb_sets gb_trees gen gen_event gen_server \
	io io_lib io_lib_format lists maps orddict ordsets otp_internal peer proc_lib proplists queue sets sofs string \
	supervisor supervisor_bridge unicode unicode_util

COMPILER = beam_a beam_asm beam_bounds beam_call_types beam_clean beam_core_to_ssa beam_dict beam_jump beam_opcodes \
	beam_ssa beam_ssa_codegen beam_ssa_pre_codegen beam_types beam_utils beam_validator beam_z cerl cerl_trees compile \
	core_lib erl_bifs sys_core_bsm v3_core
