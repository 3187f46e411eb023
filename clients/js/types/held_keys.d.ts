export function wasKeyHeld({ held, held_until: until }: {
    held?: unknown;
    held_until?: unknown;
}, height: number): boolean;
