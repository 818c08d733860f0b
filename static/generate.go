package static

// The script and the styles are bundled by esbuild. It and lit-html are npm packages, which the first
// step installs; a plain go build needs neither, because dist is committed. The script comes in several files: what
// the first picture takes (app.js), what comes after it (deferred-*.js), what is fetched when it is asked for (the other files
// of src/bundles), and what some of these have in common (chunk-*.js). The bundler makes a file of each set of
// modules that the same entries reach. So whatever comes later imports what comes before it, as a whole: then there is one
// chunk for the first picture and one for what follows it, and no byte is lost to many small files. Names with a hash
// change with each content, so those of the last time have to go. They do so last: where a bundle fails, as without lit-html,
// dist stays as it was.
//
// The target is the oldest browsers that the page supports: the bundler writes newer syntax as they read it. What else they lack
// is in src/browser/polyfills.ts and css/older.css.

//go:generate -command bundle node_modules/.bin/esbuild --bundle --target=chrome96,firefox95,safari15 --minify --legal-comments=eof --charset=utf8 --log-level=warning
//go:generate make --directory=.. --no-print-directory node-modules
//go:generate rm -rf .tests/dist
//go:generate bundle app=src/main.ts --splitting --chunk-names=[name]-[hash] --format=esm --outdir=.tests/dist
//go:generate bundle src/theme.ts --format=iife --outfile=.tests/dist/theme.js
//go:generate bundle css/app.css --outfile=.tests/dist/app.css
//go:generate bundle css/deferred.css --outfile=.tests/dist/deferred.css
//go:generate bundle src/lessons.ts --format=esm --outfile=.tests/dist/lessons.js
//go:generate bundle src/embed/element.ts --format=iife --outfile=.tests/dist/embed.js
//go:generate bundle src/embed/still.ts --format=iife --outfile=.tests/dist/still.js
//go:generate bundle src/trace-worker.ts --format=iife --outfile=.tests/dist/trace-worker.js
//go:generate bundle src/trace-check.ts --format=iife --outfile=.tests/dist/trace-check.js
//go:generate bundle src/logs-worker.ts --format=iife --outfile=.tests/dist/logs-worker.js
//go:generate bundle src/logs-check.ts --format=iife --outfile=.tests/dist/logs-check.js
//go:generate bundle src/server-logs.ts --format=esm --outfile=.tests/dist/server-logs.js
//go:generate bundle css/server-logs.css --outfile=.tests/dist/server-logs.css
//go:generate bundle src/math.ts --format=esm --outfile=.tests/dist/math.js
//go:generate bundle src/experiment.ts --format=esm --outfile=.tests/dist/experiment.js
//go:generate bundle css/experiment.css --outfile=.tests/dist/experiment.css
//go:generate bundle css/experiment-pages.css --outfile=.tests/dist/experiment-pages.css
//go:generate bundle src/open.ts --format=esm --outfile=.tests/dist/open.js
//go:generate bundle src/cluster.ts --format=esm --outfile=.tests/dist/cluster.js
//go:generate bundle src/recording.ts --format=iife --outfile=.tests/dist/recording.js
//go:generate bundle src/recording-loader.ts --format=iife --outfile=.tests/dist/recording-loader.js
//go:generate bundle css/recording.css --outfile=.tests/dist/recording.css
//go:generate bundle src/site/loader.ts --format=iife --outfile=.tests/dist/site.js
//go:generate bundle src/site/worker.ts --format=iife --outfile=.tests/dist/site-worker.js
//go:generate bundle src/site/launch.ts --format=iife --outfile=.tests/dist/scorm.js
//go:generate bundle css/site.css --outfile=.tests/dist/site.css
//go:generate bundle src/assignment.ts --format=iife --outfile=.tests/dist/assignment.js
//go:generate bundle css/assignment.css --outfile=.tests/dist/assignment.css
//go:generate bundle css/player.css --outfile=.tests/dist/player.css
//go:generate bundle css/class.css --outfile=.tests/dist/class.css
//go:generate bundle css/large.css --outfile=.tests/dist/large.css
//go:generate bundle css/lessons.css --outfile=.tests/dist/lessons.css
//go:generate bundle css/systems.css --outfile=.tests/dist/systems.css
//go:generate bundle css/embed.css --outfile=.tests/dist/embed.css
//go:generate bundle css/share.css --outfile=.tests/dist/share.css
//go:generate bundle css/repeat.css --outfile=.tests/dist/repeat.css
//go:generate bundle css/trace.css --outfile=.tests/dist/trace.css
//go:generate bundle css/footer.css --outfile=.tests/dist/footer.css
//go:generate bundle css/older.css --outfile=.tests/dist/older.css
//go:generate bundle css/beside.css --outfile=.tests/dist/beside.css
//go:generate bundle css/cluster.css --outfile=.tests/dist/cluster.css
//go:generate bundle css/example.css --outfile=.tests/dist/example.css
//go:generate cp src/example.js .tests/dist/example.js
//go:generate cp src/embed/embed.d.ts .tests/dist/embed.d.ts
//go:generate find dist -type f -delete
//go:generate cp -R .tests/dist/. dist
