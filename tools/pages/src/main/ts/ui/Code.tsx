import { Component } from "preact";
import type { Value } from "../api/contract";
import { hanging, highlight } from "./highlight";
import { Scroller } from "./Scroller";
import { useParts } from "./useParts";

type Props = Pick<Value, "text" | "syntax">;

/** Numbered lines of text. They are many, so they are rendered again only when the text changes. */
export class Code extends Component<Props> {
  override shouldComponentUpdate({ text, syntax }: Props) {
    return text !== this.props.text || syntax !== this.props.syntax;
  }

  override render(props: Props) {
    return <Lines {...props} />;
  }
}

function Lines({ text, syntax }: Props) {
  const [lines, more] = useParts(text.replace(/\n$/, "").split("\n"));
  return (
    <Scroller label="Value">
      <div class="code">
        {highlight(lines, syntax).map((tokens, index) => (
          <div key={index} class="line" data-to={index + 1}>
            <span style={hanging(lines[index])}>
              {tokens.map(([kind, part], at) => (
                <span key={at} class={kind}>
                  {part}
                </span>
              ))}
            </span>
          </div>
        ))}
      </div>
      {more}
    </Scroller>
  );
}
