// Finds labels of pictures that collide or are cut off. The functions run in the browser.

/** Looks at the pictures that the page shows at its present width. Returns the number of labels, and the problems. */
export function checkLabels() {
  const problems = [];
  let count = 0;
  const check = (labels, frame) => {
    const boxes = [...labels].map((label) => ({ text: label.textContent.trim(), box: label.getBoundingClientRect() }))
      .filter(({ text, box }) => text !== "" && box.width > 0)
      .map(({ text, box: { left, right, top, bottom, width, height } }) => {
        const air = 0.15 * (text.length < 3 ? height : Math.min(width, height)); // a line is higher than its letters
        return text.length > 2 && height > 2 * width ? { text, left: left + air, right: right - air, top, bottom }
          : { text, left, right, top: top + air, bottom: bottom - air };
      });
    count += boxes.length;
    boxes.forEach((a, index) => {
      if (a.left < frame.left - 1 || a.right > frame.right + 1 || a.top < frame.top - 1 || a.bottom > frame.bottom + 1) problems.push(`"${a.text}" is cut off`);
      for (const b of boxes.slice(0, index))
        if (a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom) problems.push(`"${a.text}" hits "${b.text}"`);
    });
  };
  for (const details of document.querySelectorAll("details")) details.open = true;
  for (const axis of document.querySelectorAll(".axis")) check(axis.querySelectorAll("span, p"), document.body.getBoundingClientRect());
  for (const image of document.querySelectorAll("img, object")) {
    if (getComputedStyle(image).display === "none") continue;
    const source = image.parentElement.querySelector("source");
    const address = source !== null && matchMedia(source.media).matches ? source.srcset : image.src ?? image.data;
    const text = new TextDecoder().decode(Uint8Array.from(atob(address.split(",")[1]), (letter) => letter.charCodeAt(0)));
    const svg = document.documentElement.appendChild(new DOMParser().parseFromString(text, "image/svg+xml").documentElement);
    check(svg.querySelectorAll("text"), svg.getBoundingClientRect());
    svg.remove();
  }
  return { count, problems };
}
