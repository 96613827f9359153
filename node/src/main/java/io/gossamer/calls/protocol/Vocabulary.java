package io.gossamer.calls.protocol;

import java.util.Locale;
import java.util.Set;

/**
 * The words from which programmers make the names of routes, tables and servers. Nothing in its form tells such a name from a token or a
 * user's name, so a name that a client has sent leaves the observer only if it is made of these.
 */
public final class Vocabulary {
    private static final int PARTS_MAX = 6;
    private static final int DIGITS_MAX = 2;

    private static final String WORDS = """
            about accept access account ack acme action activate active activity ad add address admin agent aggregate ajax album alert \
            alias alive all allocate alter amount analytic analyze and answer api app append application apply appointment approval \
            approve archive area article artifact asset assign assignment async at atom attachment attempt attribute audio audit auth \
            authenticate author authorization authorize auto autocomplete availability available avatar back backend backup badge balance \
            ban bank banner base basket batch begin beta bid big bigint bill bin blob block blog board body book bookmark boolean bot box \
            branch brand broadcast broker browse bucket budget build bulk bundle business buy by cache calculate calendar call callback \
            campaign cancel capture car card carrier cart case cash catalog catalogue category cdn cert certificate cgi challenge change \
            channel character charge chart chat check checkout child city claim class clean clear click client clip clone close cloud \
            cluster code collect collection column comment commit company compare complete compute config configuration confirm connect \
            connection connector consent console consume consumer contact container content contract control conversation convert copy \
            core corp cost count counter country coupon course cpu create credential credit cron currency current custom customer daily \
            dashboard data database dataset date datetime dav day db deal debug decimal default delete deliver delivery demo department \
            deploy deployment deposit describe description detail dev device diff digest directory disable discount discover discovery \
            dispatch dns doc docker document domain done double down download draft driver drop echo edge edit editor elastic \
            elasticsearch email embed employee enable end endpoint engine enqueue entity entry env environment error estimate eu evaluate \
            event exchange exec execute expense expire explore export extend extension external fail faq fare fast favicon favorite \
            feature feed feedback fetch field file film filter find finish first flag fleet flight flow flush folder follow for forecast \
            forgot form forum forward friend from front frontend fsync full function gallery game gateway generate geo get gift git goal \
            good grade grafana grant graph graphql group grpc guest guide handle hang hash head header health healthcheck healthz \
            heartbeat hello help history hold home hook host hotel hour http id identity image import in inbox incident index info ingest \
            init input insert inspect install instance integer integration internal introspect inventory invitation invite invoice io ip \
            is issue item job join journal journey json jwk kafka key keyword kind known kv label lan language last latest launch layer \
            ldap lead leader learn lease leave ledger legacy lesson level library license like limit line link list listen live livez \
            liveness load local locale localhost location lock log login logout long lookup mail mailbox main maintenance manage manager \
            manifest map mariadb market master match max me measure media member membership memcached memory menu merchant merge message \
            meta metadata meter method metric migrate migration min mobile mode model module mongo mongodb monitor month move mq my mysql \
            name namespace net network new news newsletter next no node note notification notify number numeric oauth object of offer \
            office oidc old on online only open openapi openid operation option order org organization origin out outbox output overview \
            owner package page parcel parent parse part partner pass password patch path patient pay payload payment payout pdf peer \
            pending people permission person pg phone photo pick picture ping pipeline place plan platform play player playlist plugin \
            pod point policy poll pool pop popular port portal position post postgres postgresql precision predict preference prepare \
            presence preview price primary print priority privacy private probe process prod produce product production profile program \
            progress project prometheus promo promotion property provider proxy public publish pull purchase purge push put quantity \
            query question queue quick quota quote rabbitmq random range rank rate raw read readiness ready readyz real reason receipt \
            receive recent recipe recipient recommend recommendation record recover recovery redeem redirect redis reference refresh \
            refund region register registration registry reject relay release reload remote remove rename render renew replace replica \
            reply repo report repository request reservation reserve reset resize resolve resource response rest restart restaurant \
            restore result resume retry return review revision revoke reward ride rider risk robot role room root route row rpc rss rule \
            run sale saml sample save scale scan schedule schema scope score script search seat secret section secure security segment \
            select self sell seller send sender sensor sequence serie server service session set setting settle setup share shift ship \
            shipment shipping shop show shutting sign signin signout signup site sitemap size sku slot slow slug smallint sms smtp \
            snapshot socket sort source space span sql sso stage staging standby start stat state statement static station statistic \
            status step stock stop storage store story stream string student style subject submit subscribe subscriber subscription \
            suggest summary super supplier support survey svc swagger switch sync system tab table tag target task tax team telemetry \
            template temporary tenant term test text theme thread thumb thumbnail ticket tile time timeline timestamp title to today todo \
            token tool top topic total trace track transaction transfer translate translation travel tree trend trigger trip truncate type \
            ui unit unlock unsubscribe up update upgrade upload upstream url us usage use user userinfo uuid v vacuum validate valkey value \
            variant vary vault vehicle vendor verification verify version video view virtual visit volume vote voucher wait wallet \
            warehouse watch weather web webhook week well widget wiki wishlist with withdraw work worker workflow workspace wp write ws \
            www xml xmlrpc year yes zone""";

    private static final Set<String> KNOWN = Set.of(WORDS.split(" "));

    private static final Set<String> FILE_TYPES =
            Set.of("php", "html", "htm", "json", "xml", "txt", "csv", "pdf", "asp", "aspx", "jsp", "cgi", "do", "py");

    private Vocabulary() {}

    /** Whether it is a few known words, as in {@code order_items}, {@code getUser} or {@code db-2}. */
    static boolean knows(String name) {
        int parts = 0;
        int digits = 0;
        for (int at = 0; at < name.length(); ) {
            int end = at + 1;
            if (Character.isLetter(name.charAt(at))) {
                while (end < name.length()
                        && Character.isLetter(name.charAt(end))
                        && !(Character.isUpperCase(name.charAt(end)) && Character.isLowerCase(name.charAt(end - 1)))) {
                    end++;
                }
                if (++parts > PARTS_MAX || !isWord(name.substring(at, end).toLowerCase(Locale.ROOT))) {
                    return false;
                }
            } else if (Character.isDigit(name.charAt(at))
                    ? ++digits > DIGITS_MAX
                    : "-_. ".indexOf(name.charAt(at)) < 0) {
                return false;
            }
            at = end;
        }
        return parts > 0;
    }

    private static boolean isWord(String word) {
        return KNOWN.contains(word)
                || hasStem(word, "s", "")
                || hasStem(word, "es", "")
                || hasStem(word, "ies", "y")
                || hasStem(word, "ed", "")
                || hasStem(word, "ed", "e")
                || hasStem(word, "er", "")
                || hasStem(word, "er", "e")
                || hasStem(word, "ing", "")
                || hasStem(word, "ing", "e");
    }

    private static boolean hasStem(String word, String ending, String stemEnding) {
        return word.endsWith(ending) && KNOWN.contains(word.substring(0, word.length() - ending.length()) + stemEnding);
    }

    /** The pattern of a route, with {@code {id}} in place of each segment that is not known. A method of gRPC is the server's own. */
    public static String route(String pattern) {
        if (pattern.startsWith(KnownPaths.METHOD_PREFIX)) {
            return pattern;
        }
        String[] segments = pattern.split("/", -1);
        for (int i = 1; i < segments.length; i++) {
            String segment = segments[i];
            int dot = segment.lastIndexOf('.');
            // Any other dot is likely to part the names of a person.
            String stem =
                    dot > 0 && FILE_TYPES.contains(segment.substring(dot + 1)) ? segment.substring(0, dot) : segment;
            boolean kept = segment.isEmpty() || segment.startsWith("*") || (stem.lastIndexOf('.') <= 0 && knows(stem));
            segments[i] = kept ? segment : "{id}";
        }
        return String.join("/", segments);
    }

    /** A name's last two labels, and the known ones before them. A {@code *} stands for the rest. */
    public static String domain(String name) {
        int start = name.lastIndexOf('.', name.lastIndexOf('.') - 1) + 1;
        while (start > 0) {
            int earlier = name.lastIndexOf('.', start - 2) + 1;
            if (!knows(name.substring(earlier, start - 1))) {
                return "*." + name.substring(start);
            }
            start = earlier;
        }
        return name;
    }
}
