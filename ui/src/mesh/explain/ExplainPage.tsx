import { CircleHelp, Stethoscope } from 'lucide-react';
import { useState } from 'react';
import { Card } from '../../design/Card';
import { Empty } from '../../design/Empty';
import { Prose } from '../../design/Prose';
import { StateBadge } from '../../health/StateBadge';
import { language } from '../../i18n/messages';
import { Loaded } from '../../live/Loaded';
import { useLive } from '../../live/useLive';
import { Link } from '../../routing/Link';
import { useSearchParam } from '../../routing/location';
import { paths } from '../../routing/paths';
import { useStore } from '../../state/store';
import { IntentionDialog } from '../intentions/IntentionDialog';
import { useText as useMeshText } from '../messages';
import { ServiceField } from '../ServiceField';
import { useText } from './messages';
import { type CallStep, discountOldDenials, inChinese } from './steps';

interface Call {
  dc: string;
  source: string;
  destination: string;
}

export function ExplainPage({ dc }: { dc: string }) {
  const t = { ...useMeshText(), ...useText() };
  const [source, setSource] = useSearchParam('source');
  const [destination, setDestination] = useSearchParam('destination');
  return (
    <>
      <div className="row">
        <ServiceField dc={dc} label={t.source} value={source} onChange={setSource} />
        <ServiceField dc={dc} label={t.destination} value={destination} onChange={setDestination} />
      </div>
      {source && destination ? (
        <Explanation dc={dc} source={source} destination={destination} />
      ) : (
        <Empty icon={Stethoscope} title={t.prompt}>
          {t.promptAdvice}
        </Empty>
      )}
    </>
  );
}

function Explanation(call: Call) {
  const t = useText();
  const isChinese = useStore(language) === 'zh';
  const live = useLive<{ Steps: CallStep[] }>('/v1/praetor/mesh/explain', { ...call }, 2);
  return (
    <Loaded live={live}>
      {({ Steps }) => {
        const steps = discountOldDenials(Steps).map((step) => (isChinese ? inChinese(step) : step));
        const worst = ['critical', 'warning', 'unknown'].flatMap((it) =>
          steps.filter(({ Status }) => Status === it),
        )[0];
        const status = worst?.Status ?? 'passing';
        const first = steps[0]?.Kind === 'cause' ? steps[0] : worst;
        return (
          <>
            <div className={`notice ${status}`} role="status">
              <strong>{t[status](call.source, call.destination)}</strong>
              {first && <p>{first.Text}</p>}
              {first && /^(calls-|cause)/.test(first.Kind) && <p>{first.Detail}</p>}
            </div>
            <Card title={t.steps}>
              <ol className="items mesh-steps">
                {steps.map((step) => (
                  <StepItem key={JSON.stringify(step)} call={call} step={step} />
                ))}
              </ol>
            </Card>
          </>
        );
      }}
    </Loaded>
  );
}

function StepItem({ call: { dc, source }, step }: { call: Call; step: CallStep }) {
  const t = useText();
  const [isAllowing, setAllowing] = useState(false);
  return (
    <li>
      {step.Status === 'unknown' ? (
        <span className="badge">
          <CircleHelp />
          {t.unknownStep}
        </span>
      ) : (
        <StateBadge state={step.Status} />
      )}
      <div>
        <p>
          <Link to={paths.service(dc, step.Service)}>{step.Service}</Link>: {step.Text}
        </p>
        {step.Detail && (
          <p className="muted">
            <Prose text={step.Detail} />
          </p>
        )}
        {step.Remedy && (
          <strong>
            <Prose text={step.Remedy} />
          </strong>
        )}
      </div>
      {step.Kind.endsWith('-denies') && (
        <button type="button" className="button primary" onClick={() => setAllowing(true)}>
          {t.allow}
        </button>
      )}
      {isAllowing && (
        <IntentionDialog
          dc={dc}
          title={t.allow}
          initial={{ SourceName: source, DestinationName: step.Service, Action: 'allow' }}
          onClose={() => setAllowing(false)}
        />
      )}
    </li>
  );
}
