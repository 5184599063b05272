// A click on a heading sorts its table by that column; a second click reverses the order.
for (const table of document.querySelectorAll("table.sortable")) {
  const headings = [...table.tHead.rows[0].cells];
  headings.forEach((heading, column) => heading.addEventListener("click", () => {
    const down = heading.getAttribute("aria-sort") === "ascending";
    for (const other of headings) other.removeAttribute("aria-sort");
    heading.setAttribute("aria-sort", down ? "descending" : "ascending");
    const value = (row) => row.cells[column].dataset.value;
    const rows = [...table.tBodies[0].rows].sort((a, b) => {
      const x = value(a), y = value(b);
      if (x === "" || y === "") return (x === "") - (y === ""); // rows without a value come last
      const order = isNaN(x) || isNaN(y) ? x.localeCompare(y) : x - y;
      return down ? -order : order;
    });
    table.tBodies[0].append(...rows);
  }));
}

// On a phone, a rate such as "640/month" can take two lines. Browsers do not break a line after a slash.
for (const cell of document.querySelectorAll(".curves td, .blocks td")) {
    const value = (cell.querySelector("mark") ?? cell).firstChild;
    const slash = value instanceof Text ? value.data.indexOf("/") : -1;
    if (slash >= 0)
        value.splitText(slash + 1).before(document.createElement("wbr"));
}

// A run's button opens the playground, which this page holds once, with the run inside.
for (const button of document.querySelectorAll("button.play"))
  button.addEventListener("click", () => {
    const packed = atob(document.getElementById("playground").textContent);
    const page = new TextDecoder().decode(Uint8Array.from(packed, (letter) => letter.charCodeAt(0)));
    const place = '<script type="application/json" id="scenario">';
    const data = JSON.parse(document.getElementById(`run-${button.dataset.run}`).content.textContent);
    const run = JSON.stringify({ ...data, isStored: true, from: Number(button.dataset.from) }).replaceAll("<", "\\u003c");
    const whole = page.replace(place, () => place + run);
    open(URL.createObjectURL(new Blob([whole], { type: "text/html;charset=utf-8" })));
  });
