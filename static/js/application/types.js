// @ts-check
// The document of the Application view, which core/web/dashboard/application/model.py describes, and its layout.
/** @import {Mark, Replica, Slots} from '../marks/types.js' */

/**
 * @typedef {(string | number)[]} Path
 * @typedef {{id: string, key: string, value: string, note: string, tone: string, is_heading: boolean, path: Path,
 *   filled?: number, object?: string, mark?: Mark | null}} Row
 * @typedef {{id: string, kind: string, name: string, subject: string, subjects: string[], object: string, group: string,
 *   status: string, tone: string, count: number, can_open: boolean, is_open: boolean, is_missing: boolean, rows: Row[],
 *   icon?: string, workload?: string, suffix?: string, pods?: Replica[], marks?: Mark[], incident?: string,
 *   notice?: import('../incidents/report.js').Notice,
 *   badges?: Badge[], slots?: Slots | null, is_affected?: boolean, size?: Size, note?: string, lines?: string[],
 *   short_names?: string[], podNames?: string[], request?: string, figures?: string[], is_subject?: boolean, widthMin?: number, isFolded?: boolean, isEdited?: boolean,
 *   focusedRow?: string, below?: Card}} Card
 * @typedef {{kind: string, title: string, subject: string, tone: string, node_ports: number[]}} Badge
 * @typedef {{source: string, target: string, source_row: string, target_row: string, state: string, label: string,
 *   message: string, rate?: number | null, subject?: string, failed?: number}} Edge
 * @typedef {{cards: Card[], edges: Edge[], groups: {id: string, label: string}[], prefersRows?: boolean,
 *   splitsFrames?: boolean, mayBreak?: boolean, isBroken?: boolean}} Graph
 * @typedef {Graph & {notes: string[], omitted: number, namespaces: string[], is_changing?: boolean, workloads?: number}} Document
 *
 * @typedef {{x: number, y: number}} Point
 * @typedef {{width: number, height: number}} Size
 * @typedef {Point & Size} Box Its position is its top left corner.
 * @typedef {Box & {card: Card}} CardBox
 * @typedef {Box & {lines: string[], state: string}} Label
 * @typedef {Box & {label: string}} Frame
 * @typedef {{edge: Edge, points: Point[], mark: Point, isReversed?: boolean}} Line The sign of a broken line is at `mark`.
 * @typedef {Size & {cards: CardBox[], lines: Line[], labels: Label[], frames: Frame[]}} Layout
 * @typedef {Layout & {scale: number, folding: number, fits: boolean, offset: Point}} Fitted `offset` is its place in the pane.
 */

export {};
