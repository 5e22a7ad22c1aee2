<?php declare(strict_types=1);
// Loads Composer and each library in this directory, as its composer.json says. Upstream generates this file with
// an earlier Composer. The function keeps the variables out of the global scope.

return (static function (): Composer\Autoload\ClassLoader {
    $root = dirname(__DIR__);
    require "$root/src/Composer/Autoload/ClassLoader.php";
    $loader = new Composer\Autoload\ClassLoader();
    $loader->addPsr4('Composer\\', "$root/src/Composer");
    $loader->register();

    foreach (array_diff(scandir(__DIR__), [basename(__FILE__)]) as $name) {
        $library = __DIR__ . "/$name";
        $rules = json_decode(file_get_contents("$library/composer.json"), true)['autoload'];
        foreach ($rules['psr-4'] ?? [] as $namespace => $directory) {
            $loader->addPsr4($namespace, rtrim("$library/$directory", '/'));
        }
        foreach ($rules['files'] ?? [] as $file) {
            require "$library/$file";
        }
    }
    return $loader;
})();
