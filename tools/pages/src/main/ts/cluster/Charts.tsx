import { useApi } from "../api/useApi";
import { Await } from "../ui/Await";
import { Card } from "../ui/Card";
import { compact, millis } from "../ui/format";
import { Chart, type Line } from "./Chart";

// A canvas cannot follow the theme, so these colours suit both.
const REQUESTS: Line[] = [
  { field: "reads", label: "Reads", colour: "#3b82e6" },
  { field: "writes", label: "Writes", colour: "#14a38b" },
  { field: "failures", label: "Failures", colour: "#e5484d" },
];
const LATENCY: Line[] = [
  { field: "requestP50", label: "Median", colour: "#3b82e6" },
  { field: "requestP99", label: "p99", colour: "#9466e0" },
  { field: "syncP99", label: "Disk sync p99", colour: "#d98a0b" },
];

export function Charts() {
  const series = useApi("GET /api/series", {}, { again: () => 2000 });
  if (!series.error && !series.data?.reads.some((rate) => rate !== null)) return null;
  return (
    <div class="columns">
      <Card title="Requests" hint="Per second, over all members">
        <Await for={series}>{(data) => <Chart series={data} lines={REQUESTS} format={compact} />}</Await>
      </Card>
      <Card title="Latency">
        <Await for={series}>{(data) => <Chart series={data} lines={LATENCY} format={millis} />}</Await>
      </Card>
    </div>
  );
}
