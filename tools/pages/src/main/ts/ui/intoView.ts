/** A ref for the chosen item of a list. It scrolls the list, and never the page. */
export function intoView(item: HTMLElement | null): void {
  const list = item?.closest(".scroller");
  if (!item || !list) return;
  const hidden = item.offsetTop < list.scrollTop || item.offsetTop >= list.scrollTop + list.clientHeight;
  if (hidden) list.scrollTop = item.offsetTop - list.clientHeight / 2;
}
