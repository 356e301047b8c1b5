import "./styles/all.css";
import { render } from "preact";
import { signIn } from "./api/client";
import { App } from "./app/App";

// A new link that is opened in an old tab differs only in its token, which loads nothing by itself.
addEventListener("hashchange", () => location.reload());
// Without a session the application says what to do, so a failure needs no more than a trace.
await signIn().catch(console.warn);
render(<App />, document.body);
