// The catalogues of both languages, whole: their keys are the type of what the page may say. The page itself gets its words from the
// server, in one language; only tests take them from here.

import enActs from "../../../web/i18n/locales/en/acts.json";
import enAttach from "../../../web/i18n/locales/en/attach.json";
import enBudget from "../../../web/i18n/locales/en/budget.json";
import enBuild from "../../../web/i18n/locales/en/build.json";
import enClass from "../../../web/i18n/locales/en/class.json";
import enCluster from "../../../web/i18n/locales/en/cluster.json";
import enCore from "../../../web/i18n/locales/en/core.json";
import enErrors from "../../../web/i18n/locales/en/errors.json";
import enEvents from "../../../web/i18n/locales/en/events.json";
import enExperimentPage from "../../../web/i18n/locales/en/experiment-page.json";
import enGlossary from "../../../web/i18n/locales/en/glossary.json";
import enJoin from "../../../web/i18n/locales/en/join.json";
import enLessons from "../../../web/i18n/locales/en/lessons.json";
import enMistakes from "../../../web/i18n/locales/en/mistakes.json";
import enNotices from "../../../web/i18n/locales/en/notices.json";
import enPage from "../../../web/i18n/locales/en/page.json";
import enPaxosOwn from "../../../web/i18n/locales/en/paxos.json";
import enPlayer from "../../../web/i18n/locales/en/player.json";
import enPractice from "../../../web/i18n/locales/en/practice.json";
import enPracticePuzzles from "../../../web/i18n/locales/en/practice-puzzles.json";
import enPracticeRoleplay from "../../../web/i18n/locales/en/practice-roleplay.json";
import enProgress from "../../../web/i18n/locales/en/progress.json";
import enRanges from "../../../web/i18n/locales/en/ranges.json";
import enReasons from "../../../web/i18n/locales/en/reasons.json";
import enRecord from "../../../web/i18n/locales/en/record.json";
import enRepeat from "../../../web/i18n/locales/en/repeat.json";
import enRules from "../../../web/i18n/locales/en/rules.json";
import enServerLogs from "../../../web/i18n/locales/en/server-logs.json";
import enShare from "../../../web/i18n/locales/en/share.json";
import enSite from "../../../web/i18n/locales/en/site.json";
import enStage from "../../../web/i18n/locales/en/stage.json";
import enStory from "../../../web/i18n/locales/en/story.json";
import enSystems from "../../../web/i18n/locales/en/systems.json";
import enTour from "../../../web/i18n/locales/en/tour.json";
import enTrace from "../../../web/i18n/locales/en/trace.json";
import enWhy from "../../../web/i18n/locales/en/why.json";
import enWhyPanel from "../../../web/i18n/locales/en/why-panel.json";
import zhActs from "../../../web/i18n/locales/zh/acts.json";
import zhAttach from "../../../web/i18n/locales/zh/attach.json";
import zhBudget from "../../../web/i18n/locales/zh/budget.json";
import zhBuild from "../../../web/i18n/locales/zh/build.json";
import zhClass from "../../../web/i18n/locales/zh/class.json";
import zhCluster from "../../../web/i18n/locales/zh/cluster.json";
import zhCore from "../../../web/i18n/locales/zh/core.json";
import zhErrors from "../../../web/i18n/locales/zh/errors.json";
import zhEvents from "../../../web/i18n/locales/zh/events.json";
import zhExperimentPage from "../../../web/i18n/locales/zh/experiment-page.json";
import zhGlossary from "../../../web/i18n/locales/zh/glossary.json";
import zhJoin from "../../../web/i18n/locales/zh/join.json";
import zhLessons from "../../../web/i18n/locales/zh/lessons.json";
import zhMistakes from "../../../web/i18n/locales/zh/mistakes.json";
import zhNotices from "../../../web/i18n/locales/zh/notices.json";
import zhPage from "../../../web/i18n/locales/zh/page.json";
import zhPaxosOwn from "../../../web/i18n/locales/zh/paxos.json";
import zhPlayer from "../../../web/i18n/locales/zh/player.json";
import zhPractice from "../../../web/i18n/locales/zh/practice.json";
import zhPracticePuzzles from "../../../web/i18n/locales/zh/practice-puzzles.json";
import zhPracticeRoleplay from "../../../web/i18n/locales/zh/practice-roleplay.json";
import zhProgress from "../../../web/i18n/locales/zh/progress.json";
import zhRanges from "../../../web/i18n/locales/zh/ranges.json";
import zhReasons from "../../../web/i18n/locales/zh/reasons.json";
import zhRecord from "../../../web/i18n/locales/zh/record.json";
import zhRepeat from "../../../web/i18n/locales/zh/repeat.json";
import zhRules from "../../../web/i18n/locales/zh/rules.json";
import zhServerLogs from "../../../web/i18n/locales/zh/server-logs.json";
import zhShare from "../../../web/i18n/locales/zh/share.json";
import zhSite from "../../../web/i18n/locales/zh/site.json";
import zhStage from "../../../web/i18n/locales/zh/stage.json";
import zhStory from "../../../web/i18n/locales/zh/story.json";
import zhSystems from "../../../web/i18n/locales/zh/systems.json";
import zhTour from "../../../web/i18n/locales/zh/tour.json";
import zhTrace from "../../../web/i18n/locales/zh/trace.json";
import zhWhy from "../../../web/i18n/locales/zh/why.json";
import zhWhyPanel from "../../../web/i18n/locales/zh/why-panel.json";

export const en = { ...enActs, ...enAttach, ...enBudget, ...enBuild, ...enClass, ...enCluster, ...enCore, ...enErrors, ...enEvents, ...enExperimentPage, ...enGlossary, ...enJoin, ...enLessons, ...enMistakes, ...enNotices, ...enPage, ...enPlayer, ...enPractice, ...enPracticePuzzles, ...enPracticeRoleplay, ...enProgress, ...enRanges, ...enReasons, ...enRecord, ...enRepeat, ...enRules, ...enServerLogs, ...enShare, ...enSite, ...enStage, ...enStory, ...enSystems, ...enTour, ...enTrace, ...enWhy, ...enWhyPanel };
export const zh = { ...zhActs, ...zhAttach, ...zhBudget, ...zhBuild, ...zhClass, ...zhCluster, ...zhCore, ...zhErrors, ...zhEvents, ...zhExperimentPage, ...zhGlossary, ...zhJoin, ...zhLessons, ...zhMistakes, ...zhNotices, ...zhPage, ...zhPlayer, ...zhPractice, ...zhPracticePuzzles, ...zhPracticeRoleplay, ...zhProgress, ...zhRanges, ...zhReasons, ...zhRecord, ...zhRepeat, ...zhRules, ...zhServerLogs, ...zhShare, ...zhSite, ...zhStage, ...zhStory, ...zhSystems, ...zhTour, ...zhTrace, ...zhWhy, ...zhWhyPanel };

/** What stands in place of other texts, or beside them, where a cluster runs Multi-Paxos. */
export const enPaxos = enPaxosOwn;
export const zhPaxos = zhPaxosOwn;

/** inPaxos is a catalogue as the server writes it into the page of such a cluster. */
export function inPaxos<T extends object>(all: T, own: object): T {
  return { ...all, ...Object.fromEntries(Object.entries(own).map(([key, text]) => [key.replace("paxos.", ""), text])) };
}
