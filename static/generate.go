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

//go:generate -command bundle node_modules/.bin/esbuild --bundle --target=chrome96,firefox95,safari15 --minify --legal-comments=eof --charset=utf8 --loader:.woff2=file --asset-names=[name] --log-level=warning --outdir=.tests/dist
//go:generate make --directory=.. --no-print-directory node-modules
//go:generate rm -rf .tests/dist
//go:generate bundle app=src/main.ts --splitting --chunk-names=[name]-[hash] --format=esm

// Modules of single pages and features.
//go:generate bundle --format=esm src/lessons.ts src/server-logs.ts src/math.ts src/experiment.ts src/practice.ts src/open.ts src/cluster.ts src/stories.ts src/ranges.ts

// Classic scripts: those that block the first paint, workers, and code that runs outside our pages.
//go:generate bundle --format=iife src/theme.ts src/assignment.ts src/recording.ts src/recording-loader.ts
//go:generate bundle --format=iife src/trace-worker.ts src/trace-check.ts src/logs-worker.ts src/logs-check.ts src/build-worker.ts
//go:generate bundle --format=iife embed=src/embed/element.ts still=src/embed/still.ts
//go:generate bundle --format=iife site=src/site/loader.ts site-worker=src/site/worker.ts scorm=src/site/launch.ts

// Style sheets.
//go:generate bundle css/app.css css/deferred.css css/player.css css/class.css css/large.css css/older.css css/footer.css
//go:generate bundle css/lessons.css css/systems.css css/assignment.css css/experiment.css css/experiment-pages.css css/cluster.css
//go:generate bundle css/embed.css css/share.css css/repeat.css css/trace.css css/server-logs.css css/beside.css css/example.css
//go:generate bundle css/teaching.css css/practice.css css/recording.css css/lesson-figure.css css/build.css
//go:generate bundle css/site.css css/scorm.css css/certificate.css css/stories.css css/ranges.css

//go:generate cp src/example.js .tests/dist/example.js
//go:generate cp src/embed/embed.d.ts .tests/dist/embed.d.ts
//go:generate find dist -type f -delete
//go:generate cp -R .tests/dist/. dist
