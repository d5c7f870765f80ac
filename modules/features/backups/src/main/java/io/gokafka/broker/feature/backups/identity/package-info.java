/**
 * Establishes which store this is, which cluster owns it, and which running copy of that cluster may delete from it.
 *
 * <p>One object in the store, the stamp, answers all three questions. The metadata leader commits each stamp before writing it, so a stamp
 * that is ahead of the metadata must come from a second copy of the cluster, and a crash or late write never looks like one. A leader
 * replaces any other leader's stamp with a higher one, so two running copies notice each other. It deletes only after its stamp has
 * survived for longer than another copy takes to respond. No step needs a conditional write or a delete.
 */
@NullMarked
package io.gokafka.broker.feature.backups.identity;

import org.jspecify.annotations.NullMarked;
