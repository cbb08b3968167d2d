<script>
let loading;
let diagramCount = 0;

/** Loads Mermaid once, when the first diagram is shown. */
function loadMermaid() {
  loading ??= new Promise((onload, onerror) => {
    document.head.append(Object.assign(document.createElement('script'), { src: '/mermaid.min.js', onload, onerror }));
  });
  return loading;
}
</script>

<script setup>
import { useData } from 'vitepress';
import { onMounted, ref, watch } from 'vue';

const props = defineProps({ source: String });
const { isDark } = useData();
const svg = ref('');

async function draw() {
  await loadMermaid();
  window.mermaid.initialize({ startOnLoad: false, theme: isDark.value ? 'dark' : 'neutral' });
  svg.value = (await window.mermaid.render(`diagram-${diagramCount++}`, decodeURIComponent(props.source))).svg;
}

onMounted(draw);
watch(isDark, draw);
</script>

<template>
  <div class="diagram" v-html="svg" />
</template>
