// Masks and images side by side: equally sized cells, without interpolation.
import { element } from './format.js';

/**
 * Returns the display width and height of a picture, in CSS pixels.
 *
 * @param zoom a factor, or "fit": the largest size at which a row fits; enlargements are multiples of 0.5
 * @param shape the size of the picture; @param place its container
 * @param count pictures per row; the last parameter is the maximum row width
 */
export function sized(zoom, { width, height }, place, count, most = 580) {
  const room = Math.min(place.clientWidth, most) - 4 * count;
  const fitting = Math.max(16, room / count) / width;
  const factor = !(Number(zoom) > 0) ? (fitting >= 1 ? Math.floor(2 * fitting) / 2 : fitting) : Number(zoom);
  return [Math.round(width * factor), Math.round(height * factor)];
}

/** A container for stacked pictures. */
export function cell([width, height], children) {
  const made = element('div', undefined, 'cell');
  made.style.width = `${width}px`;
  made.style.height = `${height}px`;
  made.append(...children);
  return made;
}

export function picture(src, alt, brightness = 100) {
  const image = element('img');
  image.loading = 'lazy';
  image.decoding = 'async';
  image.alt = alt;
  image.src = src;
  if (Number(brightness) !== 100) image.style.filter = `brightness(${brightness}%)`;
  return image;
}

/** A mask overlay. The picture below it carries the alternative text. */
export function overlay(src, opacity) {
  const over = picture(src, '');
  over.className = 'over';
  over.style.opacity = String(opacity / 100);
  return over;
}

/** Fills a list with the legend of the masks, given the name and colour of each class. */
export function showLegend(list, classes) {
  const key = JSON.stringify(classes);
  if (list.shownKey === key) return;
  list.shownKey = key;
  list.replaceChildren(...classes.map(({ name, colour }) => {
    const swatch = element('span');
    swatch.style.background = colour;
    const item = element('li', name);
    item.prepend(swatch);
    return item;
  }));
}
