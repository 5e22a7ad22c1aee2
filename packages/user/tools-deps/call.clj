;; What `clojure -X` and `clojure -T` run: calls one function with one map.
;;
;;     [FUNCTION] [KEY VALUE]... [MAP]
;;
;; Each argument is EDN, and a KEY may be a vector, which is a path into the map. The chosen aliases of deps.edn supply
;; the defaults (:exec-fn, :exec-args) and the function's namespace (:ns-default, :ns-aliases).
(ns cairn.call
  (:require [clojure.edn :as edn])
  (:import [java.util.concurrent Executors ThreadFactory]))

(defn- fail [& words]
  (binding [*out* *err*]
    (apply println "clojure:" words))
  (System/exit 1))

(defn- read-edn [text]
  (try
    (edn/read-string {:default tagged-literal} text)
    (catch RuntimeException _
      (fail "the argument" text "is not EDN; write a string as '\"text\"'"))))

(defn- find-function [function {:keys [ns-default ns-aliases]}]
  (when-not function
    (fail "no function to call; name one, or give the alias an :exec-fn"))
  (let [written (some-> (namespace function) symbol)
        home (or (get ns-aliases written written)
                 ns-default
                 (fail function "has no namespace; write NAMESPACE/FUNCTION, or give the alias an :ns-default"))]
    (require home)
    (or (ns-resolve home (symbol (name function)))
        (fail "the namespace" home "has no function" (name function)))))

(defn- with-arguments [defaults arguments]
  (let [last-map (when (odd? (count arguments)) (last arguments))]
    (when (and (odd? (count arguments)) (not (map? last-map)))
      (fail "the key" (pr-str last-map) "has no value"))
    (merge (reduce (fn [result [k value]] (assoc-in result (if (vector? k) k [k]) value))
                   defaults
                   (partition 2 arguments))
           last-map)))

;; Idle threads of futures and agents would keep Java running for a minute. shutdown-agents would break a server
;; that the function has started.
(let [daemons (reify ThreadFactory
                (newThread [_ task] (doto (Thread. ^Runnable task) (.setDaemon true))))]
  (set-agent-send-off-executor! (Executors/newCachedThreadPool daemons))
  (set-agent-send-executor! (Executors/newFixedThreadPool (+ 2 (.availableProcessors (Runtime/getRuntime))) daemons)))

(let [{:keys [aliases argmap]} (read-edn (slurp (System/getProperty "clojure.basis")))
      {:keys [exec-fn exec-args]} argmap
      arguments (map read-edn *command-line-args*)
      [function arguments] (if (symbol? (first arguments)) [(first arguments) (rest arguments)] [exec-fn arguments])
      defaults (if (keyword? exec-args) (get aliases exec-args) exec-args)]
  ((find-function function argmap) (with-arguments defaults arguments)))
